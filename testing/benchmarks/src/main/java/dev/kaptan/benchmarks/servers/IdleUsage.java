package dev.kaptan.benchmarks.servers;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The resident memory and the share of a core that the processes of an idle cluster use. */
record IdleUsage(double megabytes, double cpuPercent) {

    /**
     * Starts the clusters in turn, and measures each in the second period after its start. They are
     * idle together, which shortens the wait.
     */
    static List<IdleUsage> measure(ControlPlanes planes, Duration period)
            throws IOException, InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var pending = new ArrayList<Future<IdleUsage>>();
            for (var plane : planes.all()) {
                plane.server().start().await("/api/v1/namespaces/default/serviceaccounts/default");
                pending.add(threads.submit(() -> inSecondPeriod(plane.server(), period)));
            }
            var usage = new ArrayList<IdleUsage>();
            for (var each : pending) {
                usage.add(each.get());
            }
            return usage;
        } catch (ExecutionException e) {
            throw new IOException("an idle cluster has failed", e.getCause());
        } finally {
            planes.reset();
        }
    }

    private static IdleUsage inSecondPeriod(ServerUnderTest server, Duration period)
            throws InterruptedException {
        Thread.sleep(period);
        double before = server.cpuSeconds();
        Thread.sleep(period);
        double percent = 100 * (server.cpuSeconds() - before) / period.toSeconds();
        return new IdleUsage(server.residentMegabytes(), percent);
    }
}
