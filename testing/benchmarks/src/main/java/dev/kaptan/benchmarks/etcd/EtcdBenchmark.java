package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.Directories;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Benchmarks one store, or compares Kaptan's store with upstream etcd in alternating rounds. */
public final class EtcdBenchmark implements Benchmark {

    private static final String ENDPOINT = "127.0.0.1:2379";
    private static final String DIRECTORY_PREFIX = "kaptan-benchmark";
    private static final int PORTS_PER_MEMBER = 3;

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public String summary() {
        return "puts, transactions, gets, ranges and watches of 1.5 KB values by number of"
                + " clients; two running stores: --endpoint="
                + ENDPOINT
                + " --beside= --ca= --cert= --key=; or members of the built tree and of a real"
                + " etcd, all started here: --etcd=BINARY --members=1 --lib=cli/target/kaptan/lib"
                + " --java-options= --class-cache=true --directory= --port=22379;"
                + " --what=put,txn,get,range,watch,rest --clients=1,16,64,256 --rounds=3"
                + " --seconds=4 --warm-up=15 --channels=4 --watchers=1000 --keys=100000 --settle=3"
                + " (minutes before the idle measurement)";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments)
            throws IOException, InterruptedException {
        var stores = new ArrayList<StoreUnderTest>();
        var directory = directory(arguments.text("directory", ""));
        try {
            addStores(stores, arguments, directory);
            return new StoreBenchmarkSuite(arguments).run(stores);
        } finally {
            stores.forEach(StoreUnderTest::close);
            Directories.delete(directory);
        }
    }

    private static void addStores(
            List<StoreUnderTest> stores, BenchmarkArguments arguments, Path directory)
            throws IOException, InterruptedException {
        String etcd = arguments.text("etcd", "");
        if (etcd.isEmpty()) {
            stores.add(connect(arguments.text("endpoint", ENDPOINT), arguments));
            String beside = arguments.text("beside", "");
            if (!beside.isEmpty()) {
                stores.add(connect(beside, arguments));
            }
            return;
        }
        int port = arguments.number("port", 22379);
        int members = arguments.number("members", 1);
        var java =
                new ImageJvmCommand(
                        Path.of(arguments.text("lib", "cli/target/kaptan/lib")),
                        arguments.text("java-options", ""),
                        Boolean.parseBoolean(arguments.text("class-cache", "true")));
        var ours = MemberCommandLine.state(java, directory, ports(port, members));
        var theirs =
                MemberCommandLine.etcd(
                        Path.of(etcd),
                        directory,
                        ports(port + members * PORTS_PER_MEMBER, members));
        stores.add(launch("kaptan", ours, directory, arguments));
        stores.add(launch("etcd", theirs, directory, arguments));
    }

    private static List<Integer> ports(int first, int members) {
        return IntStream.range(0, members).mapToObj(i -> first + i * PORTS_PER_MEMBER).toList();
    }

    /** Creates a new directory inside the chosen one, or in the system's temporary directory. */
    private static Path directory(String chosen) throws IOException {
        return chosen.isEmpty()
                ? Files.createTempDirectory(DIRECTORY_PREFIX)
                : Files.createTempDirectory(
                        Files.createDirectories(Path.of(chosen)), DIRECTORY_PREFIX);
    }

    private static StoreUnderTest connect(String endpoints, BenchmarkArguments arguments)
            throws IOException {
        var channels = EtcdChannels.open(endpoints, arguments);
        return new StoreUnderTest(
                endpoints,
                channels,
                new StoreOperations(channels, maxClients(arguments)),
                List.of());
    }

    private static StoreUnderTest launch(
            String name,
            List<MemberCommandLine> commands,
            Path directory,
            BenchmarkArguments arguments)
            throws IOException, InterruptedException {
        var processes = new ArrayList<StoreProcess>();
        try {
            for (var command : commands) {
                processes.add(StoreProcess.start(command, directory));
            }
            for (var process : processes) {
                process.awaitReady();
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            processes.forEach(StoreProcess::close);
            throw e;
        }
        var endpoints =
                commands.stream().map(MemberCommandLine::endpoint).collect(Collectors.joining(","));
        var channels = EtcdChannels.open(endpoints, arguments);
        return new StoreUnderTest(
                name, channels, new StoreOperations(channels, maxClients(arguments)), processes);
    }

    private static int maxClients(BenchmarkArguments arguments) {
        return Math.max(64, Collections.max(arguments.numbers("clients", "1,16,64,256")));
    }
}
