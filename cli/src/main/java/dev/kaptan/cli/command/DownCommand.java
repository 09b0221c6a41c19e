package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;
import dev.kaptan.standalone.run.LeftoverServiceRulesCleaner;
import dev.kaptan.standalone.snapshot.volumes.PodPauser;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterStopper;
import dev.kaptan.standalone.supervisor.RootlessHost;
import dev.kaptan.standalone.supervisor.install.CacheTrainer;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Stops a cluster and its Pods, and keeps its data. */
@Command(
        name = "down",
        description = {
            "Stop a cluster and its Pods, and keep its data.",
            "Containers have 10 seconds to exit. The next start restarts them, as after a reboot."
        },
        footer = {"  kaptan down", "  kaptan down --name staging"})
final class DownCommand implements Callable<Integer> {

    static final String KEEP_PODS = "--keep-pods";

    /** As for {@code docker stop}. */
    static final Duration GRACE = Duration.ofSeconds(10);

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(
            names = KEEP_PODS,
            description =
                    "Leave the Pods running for the next start. Their logs are not rotated until"
                            + " then")
    private boolean keepPods;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        new CacheTrainer(cluster.installation()).stopBackground();
        boolean stopped = new ClusterStopper(cluster).stop(System.out::println);
        if (!keepPods) {
            stopPods(cluster); // also those of a cluster that has crashed
        }
        if (!stopped) {
            System.out.println("Kaptan is not running.");
        } else if (keepPods && !cluster.isSimulated()) {
            System.out.printf(
                    "Kaptan has stopped. Its Pods keep running: %s stops them.%n",
                    cluster.command("down"));
        } else {
            System.out.println("Kaptan has stopped.");
        }
        return 0;
    }

    /**
     * Stops what a stopped cluster has left running: its Pods and its embedded engine. Removes its
     * packet rules, which would keep its ports.
     *
     * @throws IOException if a Pod may still be running; the rules that isolate it then remain
     */
    static void stopPods(ClusterHandle cluster) throws IOException, InterruptedException {
        if (!cluster.exists() || cluster.isSimulated()) {
            new RootlessHost(cluster.layout()).release(); // a failed first start leaves its uplink
            return;
        }
        try (var _ = DataDirectory.open(cluster.directory())) {
            new PodPauser(cluster.layout()).resume();
            var engine = EngineSelector.forRemoval(cluster.directory(), null);
            try {
                if (engine.mayBeRunning()) {
                    Futures.forEachConcurrently(
                            StoppedNodeCleaner.allIn(cluster.directory()),
                            node -> stopPods(node, engine));
                }
            } catch (ContainerRuntimeException e) {
                if (engine instanceof NodeEngine.Docker) {
                    throw new IOException(
                            "the cluster has stopped, but not its Pods: " + e.getMessage(), e);
                }
                System.err.println("kaptan: killing the containers: " + e.getMessage());
            }
            if (engine instanceof NodeEngine.Embedded embedded) {
                EmbeddedEngine.shutDown(embedded.directory());
            }
            new LeftoverServiceRulesCleaner(cluster.directory(), List.of()).remove(engine);
            new RootlessHost(cluster.layout()).release();
        }
    }

    private static void stopPods(StoppedNodeCleaner node, NodeEngine engine) {
        try {
            node.stopPods(engine, GRACE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
