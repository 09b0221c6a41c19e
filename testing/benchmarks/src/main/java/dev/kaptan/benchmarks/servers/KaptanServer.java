package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.util.List;

/** A full cluster started by {@code kaptan up}, with scheduler, controllers and one node. */
record KaptanServer(KaptanLauncher launcher, String engine) implements ServerUnderTest {

    /** Describes a cluster whose node is simulated. */
    KaptanServer(KaptanLauncher launcher) {
        this(launcher, "simulated");
    }

    @Override
    public ApiServerEndpoint start() throws IOException, InterruptedException {
        launcher.run("up", "--engine=" + engine, "--set=kaptan.agent.container-log-max-size=20g");
        return ApiServerEndpoint.of(launcher.port(), launcher.data().resolve("kubeconfig"));
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        launcher.run("down");
    }

    @Override
    public void reset() throws IOException, InterruptedException {
        launcher.run("reset");
    }

    /** Returns the cluster's process and its supervisor. */
    @Override
    public List<ProcessUsage> processes() {
        var cluster = launcher.process();
        return List.of(cluster, cluster.parent());
    }
}
