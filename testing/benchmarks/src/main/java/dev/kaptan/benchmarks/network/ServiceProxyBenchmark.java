package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Measures the time from the watch event of a changed EndpointSlice until a connection reaches the
 * new endpoint, in every family of the Service. One proxy runs at a time, in the namespace of
 * {@code isolate}.
 */
@Command(
        name = "service-proxy",
        description =
                "Endpoint changes of dual-stack Services, compared with kube-proxy (nftables)")
public final class ServiceProxyBenchmark implements Benchmark {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Lets a proxy finish the work that follows a change. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    /** The host has the addresses of all Pods, and other packets go nowhere. */
    private static final String NETWORK =
            """
            ip route add local 198.18.0.0/16 dev lo
            ip route add local fd00::c612:0/112 dev lo
            ip address add fd00:1::1/64 dev lan nodad
            ip route add default via fd00:1::2
            sysctl -w net.ipv6.ip_nonlocal_bind=1
            """;

    /** Removes the default delay of a second between syncs, and changes no kernel settings. */
    private static final String KUBE_PROXY =
            """
            apiVersion: kubeproxy.config.k8s.io/v1alpha1
            kind: KubeProxyConfiguration
            mode: nftables
            hostnameOverride: node-1
            clusterCIDR: 198.18.0.0/16,fd00::c612:0/112
            nftables: {minSyncPeriod: 1ms}
            conntrack: {maxPerCore: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
            oomScoreAdj: 0
            """;

    private record Round(double startSeconds, MeasurementSample millis) {}

    @Option(names = "--services")
    private int serviceCount = 5_000;

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--changes", description = "Measured changes in a round")
    private int changes = 30;

    @Option(names = "--kube-proxy")
    private Path program = Path.of("/usr/local/lib/kaptan-test/kubernetes/bin/kube-proxy");

    @Option(
            names = "--lib",
            description = "Compares IPv4 Services with the jars of another build instead")
    private @Nullable Path lib;

    @Override
    public BenchmarkReport run() throws Exception {
        if (System.getenv("KAPTAN_BENCHMARK_CGROUP") == null) {
            throw new IllegalStateException(
                    "this replaces the firewall: start it with testing/benchmarks/run");
        }
        LocalCommandRunner.run("sh", "-ec", NETWORK);
        var config = Files.writeString(Path.of("/run/kube-proxy.yaml"), KUBE_PROXY);
        var own = new ArrayList<Round>();
        var others = new ArrayList<Round>();
        for (int i = 0; i < rounds; i++) {
            own.add(round(this::kaptan));
            others.add(
                    round(url ->
                            lib == null
                                    ? List.of(
                                            program.toString(),
                                            "--master=" + url,
                                            "--config=" + config)
                                    : otherBuild(url)));
        }
        return BenchmarkReport.of(
                        "Measurement", "Kaptan", lib == null ? "kube-proxy" : "Other", "Ratio")
                .compare("Start until Services work, s", own, others, Round::startSeconds, 1)
                .compare(
                        "Endpoint change, p50, ms",
                        own,
                        others,
                        round -> round.millis().median(),
                        1)
                .compare(
                        "Endpoint change, p90, ms",
                        own,
                        others,
                        round -> round.millis().quantile(0.9),
                        1);
    }

    private List<IpFamily> families() {
        return lib == null ? List.of(IpFamily.values()) : List.of(IpFamily.IPV4);
    }

    private List<String> kaptan(String url) {
        return ChildJvm.command(ServiceProxyProcess.class, url, String.valueOf(families().size()));
    }

    private List<String> otherBuild(String url) {
        var command = new ArrayList<>(kaptan(url));
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, lib + "/*:" + command.get(classPath));
        return command;
    }

    private Round round(Function<String, List<String>> command) throws Exception {
        LocalCommandRunner.run("nft", "flush", "ruleset");
        try (var api = FakeServiceApiServer.of(new SampleServices(serviceCount, families()));
                var pods = new ServerSocket(SampleServices.TARGET_PORT)) {
            long started = System.nanoTime();
            var proxy =
                    new ProcessBuilder(command.apply(api.url()))
                            .redirectOutput(Redirect.DISCARD)
                            .redirectError(Redirect.INHERIT)
                            .start();
            try {
                awaitEndpoints(pods, 0, 0);
                double startSeconds = (System.nanoTime() - started) / 1e9;
                var millis = new double[changes];
                for (int i = 0; i < changes; i++) {
                    Thread.sleep(PAUSE);
                    millis[i] = change(api, pods, i);
                }
                return new Round(startSeconds, MeasurementSample.of(millis));
            } finally {
                proxy.destroyForcibly().waitFor();
            }
        }
    }

    /** Replaces the endpoints of a Service, and returns the milliseconds until that took effect. */
    private double change(FakeServiceApiServer api, ServerSocket pods, int number)
            throws Exception {
        int service = number % serviceCount;
        int unused = serviceCount + number;
        long sent = System.nanoTime();
        for (var family : families()) {
            api.update(
                    SampleServices.slice(
                            service,
                            family,
                            number + 2,
                            SampleServices.endpoint(unused, 0),
                            SampleServices.endpoint(unused, 1)));
        }
        awaitEndpoints(pods, service, unused);
        return (System.nanoTime() - sent) / 1e6;
    }

    private void awaitEndpoints(ServerSocket pods, int service, int endpoints) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (var family : families()) {
            var expected =
                    Stream.of(0, 1)
                            .map(index ->
                                    SampleServices.in(
                                            family, SampleServices.endpoint(endpoints, index)))
                            .toList();
            while (!reaches(
                    pods, SampleServices.in(family, SampleServices.address(service)), expected)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException("no connection reached " + expected);
                }
                Thread.sleep(1);
            }
        }
    }

    private static boolean reaches(ServerSocket pods, String clusterIp, List<String> endpoints) {
        try (var client = new Socket()) {
            client.setSoLinger(true, 0); // leaves no sockets in TIME_WAIT
            client.connect(new InetSocketAddress(clusterIp, SampleServices.PORT), 100);
            try (var accepted = pods.accept()) {
                return endpoints.contains(IpAddress.of(accepted.getLocalAddress()).toString());
            }
        } catch (IOException noRulesYet) {
            return false;
        }
    }
}
