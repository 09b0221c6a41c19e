package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.servers.TargetTable.Target;
import dev.kaptan.service.Cleanups;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;

/** Disconnects the host of the store's leader, and measures when the other two serve again. */
@Command(
        name = "failover",
        description =
                "From the loss of the leader's host to an accepted write, beside three"
                        + " kube-apiservers on three etcd members (root)")
public final class FailoverBenchmark implements Benchmark {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String CONFIG_MAP = "{\"metadata\":{\"generateName\":\"write-\"}}";
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(25);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Each write has its own connection, because it may hang. TLS handshakes come earlier. */
    private static final int CONNECTIONS = 120;

    /** The writes of the first two seconds. The others follow at ten times the interval. */
    private static final int FREQUENT_WRITES = 80;

    /** Ratis keeps a former leader out of elections for ten seconds. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    /** Seconds from the loss of the host. */
    private record Outage(double anyWrite, double retriedWrite, double read) {}

    private interface Request {
        void send(RawHttpConnection connection) throws IOException;
    }

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        if (System.getenv("KAPTAN_BENCHMARK_CGROUP") == null) {
            throw new IllegalArgumentException(
                    "this creates network devices: run it in testing/benchmarks/isolate");
        }
        options.requirePrograms();
        var sides = options.selection.sides();
        if (sides.getFirst() == Side.KUBERNETES) {
            throw new IllegalArgumentException("Kubernetes gets its keys from a Kaptan side");
        }
        try (var cleanups = new Cleanups()) {
            var directory = Files.createTempDirectory("kaptan-benchmark");
            cleanups.add(() -> DirectoryDeleter.delete(directory));
            var planes = new ArrayList<ThreeHosts>();
            for (var side : sides) {
                var hosts = new ThreeHosts(planes.size(), directory, options.etcd, cleanups);
                if (side == Side.KUBERNETES) {
                    hosts.startKubernetes(
                            options.kubernetes.resolve("kube-apiserver"),
                            planes.getFirst().data(0));
                } else {
                    hosts.startKaptan(options.selection.command(side));
                }
                planes.add(hosts);
            }
            var outages =
                    AlternatingRounds.of(
                            "failover",
                            sides.size(),
                            0,
                            options.rounds,
                            (side, _) -> loseLeader(planes.get(side)));
            var table = new TargetTable(sides);
            var target = Target.atMost(1);
            table.add("Until a write is accepted, s", outages, Outage::anyWrite, 2, target);
            table.add(
                    "For one client that retries its write, s",
                    outages,
                    Outage::retriedWrite,
                    2,
                    target);
            table.add(
                    "For one client that retries a consistent list, s",
                    outages,
                    Outage::read,
                    2,
                    Target.NONE);
            return table.report();
        }
    }

    private static Outage loseLeader(ThreeHosts hosts) throws IOException, InterruptedException {
        // The random part keeps the loss independent of the members' timers.
        Thread.sleep(SETTLE_TIME.plusMillis(ThreadLocalRandom.current().nextInt(1000)));
        int leader = hosts.leader();
        var others =
                List.of(
                        hosts.server((leader + 1) % ThreeHosts.COUNT),
                        hosts.server((leader + 2) % ThreeHosts.COUNT));
        Request write = connection -> connection.post(CONFIG_MAPS, CONFIG_MAP);
        Request read = connection -> connection.get(CONFIG_MAPS + "?labelSelector=none");
        // The connections close first, which ends the requests that still hang.
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var cleanups = new Cleanups()) {
            var connections = new ArrayList<RawHttpConnection>();
            for (int i = 0; i < CONNECTIONS + 2; i++) {
                connections.add(cleanups.own(others.get(i % 2).connect()));
                write.send(connections.getLast());
            }
            var writer = connections.removeLast();
            var reader = connections.removeLast();
            read.send(reader);
            if (hosts.leader() != leader) {
                throw new IllegalStateException("the leader changed without a fault");
            }
            hosts.setConnected(leader, false);
            long loss = System.nanoTime();
            var retriedWrite = threads.submit(() -> retry(write, writer, loss));
            var retriedRead = threads.submit(() -> retry(read, reader, loss));
            var anyWrite = new CompletableFuture<Double>();
            for (int i = 0; !anyWrite.isDone() && i < CONNECTIONS; i++) {
                var connection = connections.get(i);
                // A write that fails is followed by the next one.
                var _ =
                        threads.submit(() -> {
                            write.send(connection);
                            return anyWrite.complete(secondsSince(loss));
                        });
                Thread.sleep(WRITE_INTERVAL.multipliedBy(i < FREQUENT_WRITES ? 1 : 10));
            }
            double retried = retriedWrite.get();
            return new Outage(
                    Math.min(retried, anyWrite.getNow(retried)), retried, retriedRead.get());
        } catch (ExecutionException e) {
            throw new IOException("the remaining hosts do not serve", e);
        } finally {
            hosts.setConnected(leader, true);
            hosts.awaitReady();
        }
    }

    /** Sends a request until it succeeds, and returns the seconds since {@code loss}. */
    private static double retry(Request request, RawHttpConnection connection, long loss)
            throws IOException, InterruptedException {
        while (true) {
            try {
                request.send(connection);
                return secondsSince(loss);
            } catch (RawHttpConnection.HttpStatusException rejected) {
                if (secondsSince(loss) > TIMEOUT.toSeconds()) {
                    throw rejected;
                }
                Thread.sleep(WRITE_INTERVAL);
            }
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
