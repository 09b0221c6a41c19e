package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.network.NetworkNamespaceHost;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.ServiceImage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/**
 * Partitions one of three members of Kaptan's store and of etcd at the same time. Requires root.
 */
@Command(
        name = "partition",
        description = "Time until a member serves again after a partition, beside etcd")
public final class PartitionBenchmark implements Benchmark {

    /** The client ports. The last member is partitioned. */
    private static final List<Integer> KAPTAN = List.of(22379, 22382, 22385);

    private static final List<Integer> ETCD = List.of(22388, 22391, 22394);

    /** Identifies the sockets of the partitioned members, whose source ports are random. */
    private static final int GROUP = 4242;

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Option(names = "--etcd", required = true, description = "The directory of etcd and etcdctl")
    private Path etcd = Path.of("");

    @Option(names = "--seconds", split = ",", description = "The length of each partition")
    private List<Integer> lengths = List.of(15, 28, 40, 55);

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException, ExecutionException {
        var directory = Files.createTempDirectory("kaptan-benchmark");
        var members = new ArrayList<StoreProcess>();
        try (var host = NetworkNamespaceHost.create("partition")) {
            markPeerConnections(host);
            var image = ServiceImage.trained();
            start(
                    host,
                    MemberCommandLine.state(image, directory, KAPTAN, List.of()),
                    directory,
                    members);
            start(
                    host,
                    MemberCommandLine.etcd(etcd.resolve("etcd"), directory, ETCD),
                    directory,
                    members);
            return measure(host);
        } finally {
            members.forEach(StoreProcess::close);
            DirectoryDeleter.delete(directory);
        }
    }

    /** Packets are dropped as they arrive. TCP does not back off if it cannot send them. */
    private static void markPeerConnections(NetworkNamespaceHost host)
            throws IOException, InterruptedException {
        host.sh(
                """
                nft add table ip partition
                nft add chain ip partition in '{ type filter hook input priority 0; }'
                nft add chain ip partition out '{ type filter hook output priority 0; }'
                nft add rule ip partition out tcp flags syn / syn,ack meta skgid %d ct mark set 1
                nft add rule ip partition out tcp dport '{ %d, %d }' ct mark set 1
                """
                        .formatted(GROUP, KAPTAN.getLast() + 1, ETCD.getLast() + 1));
    }

    private static void start(
            NetworkNamespaceHost host,
            List<MemberCommandLine> commands,
            Path directory,
            List<StoreProcess> started)
            throws IOException {
        for (var command : commands) {
            var args = new ArrayList<>(command.args());
            if (command.equals(commands.getLast())) {
                args.addAll(0, List.of("setpriv", "--clear-groups", "--regid=" + GROUP));
            }
            started.add(
                    StoreProcess.start(
                            new MemberCommandLine(
                                    command.name(), command.endpoint(), host.inNamespace(args)),
                            directory));
        }
    }

    private BenchmarkReport measure(NetworkNamespaceHost host)
            throws IOException, InterruptedException, ExecutionException {
        var report = BenchmarkReport.of("partition, s", "kaptan, s", "etcd, s", "ratio");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            secondsUntilWrite(host, KAPTAN.getLast());
            secondsUntilWrite(host, ETCD.getLast());
            for (int length : lengths) {
                partition(host, Duration.ofSeconds(length));
                var theirs = threads.submit(() -> secondsUntilWrite(host, ETCD.getLast()));
                double ours = secondsUntilWrite(host, KAPTAN.getLast());
                report.row(length, format(ours), format(theirs.get()), format(ours / theirs.get()));
            }
        }
        return report;
    }

    /** The majorities go on writing meanwhile. */
    private void partition(NetworkNamespaceHost host, Duration length)
            throws IOException, InterruptedException {
        host.sh("nft add rule ip partition in ct mark 1 drop");
        long end = System.nanoTime() + length.toNanos();
        while (System.nanoTime() < end) {
            write(host, KAPTAN.getFirst());
            write(host, ETCD.getFirst());
            Thread.sleep(200);
        }
        if (write(host, KAPTAN.getLast()) || write(host, ETCD.getLast())) {
            throw new IllegalStateException("a partitioned member accepted a write");
        }
        host.sh("nft flush chain ip partition in");
    }

    private double secondsUntilWrite(NetworkNamespaceHost host, int port)
            throws InterruptedException {
        long begin = System.nanoTime();
        while (!write(host, port)) {
            if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
                throw new IllegalStateException("the member on port " + port + " does not serve");
            }
            Thread.sleep(50);
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    private boolean write(NetworkNamespaceHost host, int port) throws InterruptedException {
        return host.run(
                List.of(
                        etcd.resolve("etcdctl").toString(),
                        "--endpoints=127.0.0.1:" + port,
                        "--command-timeout=300ms",
                        "put",
                        "key",
                        "value"));
    }

    private static String format(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
