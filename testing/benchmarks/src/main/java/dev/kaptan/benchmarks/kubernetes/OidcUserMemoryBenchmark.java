package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.process.ProcessUsage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Measures the memory that a server retains for many OIDC users who each send one request. */
@Command(name = "users", description = "Memory of a server with many OpenID Connect users")
public final class OidcUserMemoryBenchmark implements Benchmark {

    private static final int CLIENTS = 4;
    private static final int UNAUTHORIZED = 401;

    @Option(names = "--port")
    private int port = 18_443;

    @Option(names = "--count")
    private int count = 10_000;

    @Option(names = "--server")
    private String server = "https://127.0.0.1:6443";

    @Option(names = "--data-dir", required = true, description = "The server's data directory")
    private String dataDirectory = "";

    @Option(names = "--pid", required = true, description = "The process ID of the server")
    private long pid;

    @Override
    public BenchmarkReport run() throws Exception {
        Path data = Path.of(dataDirectory);
        requireIssuerConfigured(data, port);
        var process = new ProcessUsage(pid);
        var report = BenchmarkReport.of("users", "live heap, MB", "resident, MB");
        try (var provider = new FakeOidcProvider(data.resolve("pki"), port);
                var client = HttpClient.newBuilder().sslContext(provider.clientTls()).build()) {
            sendRequests(client, provider, server, "warm-up-", count / 10);
            measure(0, process, report);
            sendRequests(client, provider, server, "user-", count);
            measure(count, process, report);
        }
        return report;
    }

    /**
     * Fails unless the API server's authentication config lists the fake OIDC issuer. Writes that
     * file if it is missing; the server must then be restarted.
     */
    private static void requireIssuerConfigured(Path data, int port) throws IOException {
        Path file = data.resolve("authentication.yaml");
        String issuer = FakeOidcProvider.issuer(port);
        if (!Files.exists(file)) {
            String authority =
                    Files.readString(data.resolve("pki/ca.crt"))
                            .lines()
                            .collect(Collectors.joining("\n      "));
            Files.writeString(
                    file,
                    """
                    apiVersion: apiserver.config.k8s.io/v1
                    kind: AuthenticationConfiguration
                    jwt:
                    - issuer:
                        url: %s
                        audiences: [kaptan]
                        certificateAuthority: |
                          %s
                      claimMappings:
                        username: {claim: sub, prefix: "oidc:"}
                        groups: {claim: groups, prefix: "oidc:"}
                    """
                            .formatted(issuer, authority));
        } else if (Files.readString(file).contains(issuer)) {
            return;
        }
        throw new IllegalArgumentException(
                "restart the server with %s configuring only the issuer %s"
                        .formatted(file, issuer));
    }

    private static void sendRequests(
            HttpClient client, FakeOidcProvider provider, String server, String prefix, int count)
            throws InterruptedException {
        ClosedLoopLoad.times(
                count,
                CLIENTS,
                (_, number) -> {
                    var request =
                            HttpRequest.newBuilder(URI.create(server + "/api/v1/pods"))
                                    .header(
                                            "Authorization",
                                            "Bearer " + provider.token(prefix + number))
                                    .build();
                    int code = client.send(request, BodyHandlers.discarding()).statusCode();
                    if (code == UNAUTHORIZED) {
                        throw new IllegalStateException("the server did not authenticate the user");
                    }
                });
    }

    private static void measure(int users, ProcessUsage process, BenchmarkReport report)
            throws IOException, InterruptedException {
        report.row(
                users,
                "%.1f".formatted(process.liveHeapBytes() / 1e6),
                process.residentMegabytes());
    }
}
