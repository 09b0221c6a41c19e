package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.Launcher;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.util.List;

/** A whole cluster of {@code ./kaptan up}: with scheduler, controllers and a simulated node. */
record KaptanServer(Launcher launcher) implements Server {

    @Override
    public Endpoint start() throws IOException, InterruptedException {
        launcher.run("up", "--engine=simulated");
        return Endpoint.of(launcher.port(), launcher.data().resolve("kubeconfig"));
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        launcher.run("down");
    }

    @Override
    public void reset() throws IOException, InterruptedException {
        launcher.run("reset");
    }

    @Override
    public List<ProcessUsage> processes() {
        return List.of(launcher.process());
    }
}
