package dev.kaptan.cli.command;

import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.standalone.config.ClusterFeatures;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.JoinedNodeSettings;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.run.component.JoinedNodeAgent;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;

/** Runs the agent of a node in its network namespace, as a child of the cluster's process. */
@Command(name = "run-local-node", hidden = true)
public final class RunLocalNodeCommand implements Callable<Integer> {
    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Option(names = "--port", required = true)
    private int port;

    @Option(names = "--nodes", required = true)
    private int nodes;

    @Option(names = "--index", required = true)
    private int index;

    @Option(names = "--pod-cidr", required = true)
    private String podCidr = "";

    @Option(names = "--service-cidr", required = true)
    private String serviceCidr = "";

    @Option(names = "--ip-family", required = true)
    private String family = "";

    @Option(names = "--node-mount")
    private List<String> mounts = List.of();

    @Option(names = "--set")
    private List<String> properties = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Thread.ofPlatform()
                .daemon()
                .name("parent-watch")
                .start(RunLocalNodeCommand::haltWithParent);
        var engine =
                new NodeEngine.Embedded(
                        EngineSelector.directory(dataDirectory), IpPrefix.parseIpv4(podCidr));
        var services =
                new ServiceNetwork(IpPrefix.parseIpv4(serviceCidr), ClusterIpFamily.parse(family));
        var options =
                new ClusterOptions(
                        dataDirectory,
                        port,
                        ClusterOptions.DEFAULT_STATE_PORT,
                        1,
                        nodes,
                        engine,
                        services,
                        null,
                        null,
                        null,
                        false,
                        ClusterFeatures.of(
                                ClusterConfig.DEFAULTS
                                        .withList(ClusterSetting.NODE_MOUNT, mounts)
                                        .withList(ClusterSetting.SET, properties)));
        var pki = new ClusterPki(dataDirectory, Clock.systemUTC());
        var settings = ServiceSettings.of(options, pki);
        var stop = new StopSignal();
        stop.installShutdownHook();
        try (var node =
                        JoinedNodeAgent.start(
                                new JoinedNodeSettings(
                                        engine,
                                        settings.agent(index, true),
                                        settings.environment()),
                                pki.kubeconfig(
                                        "kubelet-" + options.nodeNames().get(index) + ".conf"));
                var _ = HeapShrinker.startWithoutPeers()) {
            stop.extendTimeout(node.agent().extraShutdownTimeout());
            stop.await();
        } finally {
            stop.markStopped();
        }
        return 0;
    }

    /**
     * Skips the shutdown, because the next process of the cluster may start another agent at once.
     */
    private static void haltWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // That also means that the parent is gone.
        }
        Runtime.getRuntime().halt(1);
    }
}
