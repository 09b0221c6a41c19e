package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.ServiceImage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Benchmarks one store, or compares Kaptan's store with upstream etcd in alternating rounds. */
@Command(
        name = "etcd",
        description =
                "Puts, transactions, gets, ranges and watches of 1.5 KB values by number of"
                        + " clients")
public final class EtcdBenchmark implements Benchmark {

    private static final String ENDPOINT = "127.0.0.1:2379";
    private static final String DIRECTORY_PREFIX = "kaptan-benchmark";
    private static final int PORTS_PER_MEMBER = 3;

    @Option(names = "--etcd", description = "An etcd binary")
    private String etcd = "";

    @Option(names = "--beside", description = "A second running store")
    private String beside = "";

    @Option(names = "--port")
    private int port = 22379;

    @Option(names = "--members")
    private int members = 1;

    @Option(
            names = "--member-option",
            description = "An argument of Kaptan's members, such as the engine and its database")
    private List<String> memberOptions = List.of();

    @Option(names = "--directory")
    private String directoryName = "";

    @Option(names = "--endpoint", description = "A running store")
    private String endpoint = ENDPOINT;

    @Mixin private final ConnectionOptions connection = new ConnectionOptions();
    @Mixin private final StoreBenchmarkSuite suite = new StoreBenchmarkSuite();

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var stores = new ArrayList<StoreUnderTest>();
        var directory = directory(directoryName);
        try {
            addStores(stores, directory);
            return suite.run(stores);
        } finally {
            stores.forEach(StoreUnderTest::close);
            DirectoryDeleter.delete(directory);
        }
    }

    private void addStores(List<StoreUnderTest> stores, Path directory)
            throws IOException, InterruptedException {
        if (etcd.isEmpty()) {
            stores.add(connect(endpoint));
            if (!beside.isEmpty()) {
                stores.add(connect(beside));
            }
            return;
        }
        var ours =
                MemberCommandLine.state(
                        ServiceImage.trained(), directory, ports(port, members), memberOptions);
        var theirs =
                MemberCommandLine.etcd(
                        Path.of(etcd),
                        directory,
                        ports(port + members * PORTS_PER_MEMBER, members));
        stores.add(launch("Kaptan", ours, directory));
        stores.add(launch("etcd", theirs, directory));
    }

    private static List<Integer> ports(int first, int members) {
        return IntStream.range(0, members).mapToObj(i -> first + i * PORTS_PER_MEMBER).toList();
    }

    /**
     * Creates a temporary directory in {@code chosen}, or in the default location if that is empty.
     */
    private static Path directory(String chosen) throws IOException {
        return chosen.isEmpty()
                ? Files.createTempDirectory(DIRECTORY_PREFIX)
                : Files.createTempDirectory(
                        Files.createDirectories(Path.of(chosen)), DIRECTORY_PREFIX);
    }

    private StoreUnderTest connect(String endpoints) throws IOException {
        var channels = EtcdChannels.open(endpoints, connection);
        return new StoreUnderTest(
                endpoints, channels, new StoreOperations(channels, suite.maxClients()), List.of());
    }

    private StoreUnderTest launch(String name, List<MemberCommandLine> commands, Path directory)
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
        var channels = EtcdChannels.open(endpoints, connection);
        return new StoreUnderTest(
                name, channels, new StoreOperations(channels, suite.maxClients()), processes);
    }
}
