package dev.kaptan.cli.command;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.standalone.api.ApiClientFactory;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ListenPortChecker;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.process.ClusterProcess;
import dev.kaptan.standalone.process.LeftoverServiceRulesCleaner;
import dev.kaptan.state.client.StoreWarmup;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Performs the training run for the JDK's ahead-of-time cache (JEP 514): starts a temporary cluster
 * or only its store, runs a workload and stops it. It never connects to a container engine.
 */
@Command(name = "train", hidden = true)
public final class AotTrainingCommand implements Callable<Integer> {

    private static final int CALLS = 20;

    /**
     * The Service CIDR of the training cluster. It is reserved for benchmarking (RFC 2544), so it
     * does not conflict with other clusters.
     */
    private static final ServiceNetwork SERVICES =
            ServiceNetwork.from(IpAddress.parseIpv4("198.18.0.0"));

    @Option(names = "--store", description = "Run only the store")
    private boolean storeOnly;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var directory = Files.createTempDirectory("kaptan-train");
        var engine = new NodeEngine.Docker("unix://" + directory + "/no-engine");
        try {
            var options =
                    new ClusterOptions(
                            directory,
                            ClusterOptions.DEFAULT_PORT,
                            ClusterOptions.DEFAULT_STATE_PORT,
                            1,
                            1,
                            engine,
                            SERVICES,
                            null);
            var process =
                    new ClusterProcess(
                            ListenPortChecker.withRandomFreePorts(
                                    options, ThreadLocalRandom.current()));
            if (storeOnly) {
                process.runStore(store -> {
                    StoreWarmup.run(store, CALLS);
                    process.stop();
                });
            } else {
                process.run((pki, readiness) -> {
                    try (var client = ApiClientFactory.client(pki.kubeconfig("kubeconfig"))) {
                        new TrainingWorkload(client).run();
                    }
                    process.stop();
                });
            }
            return 0;
        } finally {
            new LeftoverServiceRulesCleaner(directory, SERVICES.ranges()).remove(engine);
            FileTrees.delete(directory);
        }
    }
}
