package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Measures GET latency and the server's CPU time while clients download the OpenAPI documents of
 * many CRDs.
 */
@Command(
        name = "openapi",
        description = "Latency of gets during OpenAPI downloads; the CRDs stay in the cluster")
public final class OpenApiInterferenceBenchmark implements Benchmark {

    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String JSON = "application/json";
    private static final String PROTOBUF =
            "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";
    private static final Duration PERIOD = Duration.ofMillis(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration BASELINE = Duration.ofSeconds(5);

    /** The name of a CRD that is deleted to make the server rebuild its OpenAPI documents. */
    private static final String SPARE = "things.spare.example.com";

    private static final String SPARE_CRD =
            """
            {"metadata": {"name": "things.spare.example.com"},
             "spec": {"group": "spare.example.com", "scope": "Cluster",
              "names": {"plural": "things", "kind": "Thing"}, "versions": [{"name": "v1",
              "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
            """;

    private record OpenApiDownload(String name, String path, String accept, String encoding) {}

    private static final List<OpenApiDownload> DOWNLOADS =
            List.of(
                    new OpenApiDownload("v3 index", "/openapi/v3", JSON, "gzip"),
                    new OpenApiDownload("v2 protobuf", "/openapi/v2", PROTOBUF, "identity"),
                    new OpenApiDownload("v2 protobuf, gzip", "/openapi/v2", PROTOBUF, "gzip"),
                    new OpenApiDownload("v2 JSON", "/openapi/v2", JSON, "identity"),
                    new OpenApiDownload("v2 JSON, gzip", "/openapi/v2", JSON, "gzip"));

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--clients")
    private int clients = 3;

    @Option(names = "--crds", required = true, description = "A file with one JSON object per line")
    private String crdFile = "";

    @Override
    public BenchmarkReport run() throws Exception {
        Path crds = Path.of(crdFile);
        var report =
                BenchmarkReport.of(
                        "beside",
                        "seconds",
                        "server CPU, s",
                        "MB each",
                        "gets",
                        "p50, ms",
                        "p99, ms",
                        "max, ms");
        try (RawApiClient api = kubeconfig.connect();
                RawApiClient downloader = kubeconfig.connect()) {
            api.ignoringNotFoundOrConflict(() -> api.post(CRDS, SPARE_CRD));
            install(api, crds);
            Callable<Long> pause =
                    () -> {
                        Thread.sleep(BASELINE);
                        return 0L;
                    };
            measure(
                    BenchmarkReport.of("", "", "", "", "", "", "", ""),
                    "warm-up",
                    api,
                    List.of(pause));
            measure(report, "nothing", api, List.of(pause));
            for (String round : List.of("first", "again", "after a change")) {
                if (round.startsWith("after")) {
                    api.delete(CRDS + "/" + SPARE);
                    awaitGone(api);
                }
                for (OpenApiDownload each : DOWNLOADS) {
                    measure(
                            report,
                            each.name() + ", " + round,
                            api,
                            Collections.nCopies(clients, () -> download(downloader, each)));
                }
            }
        }
        return report;
    }

    private static void install(RawApiClient api, Path crds)
            throws IOException, InterruptedException {
        String last = SPARE;
        int installed = 0;
        try (var lines = Files.newBufferedReader(crds)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String crd = line;
                try {
                    api.ignoringNotFoundOrConflict(() -> api.post(CRDS, crd));
                    installed++;
                    last =
                            api.client()
                                    .getKubernetesSerialization()
                                    .unmarshal(crd, GenericKubernetesResource.class)
                                    .getMetadata()
                                    .getName();
                } catch (RawApiClient.RequestFailedException rejected) {
                    System.err.println(rejected.getMessage());
                }
            }
        }
        while (!api.get(CRDS + "/" + last).contains("InitialNamesAccepted")) {
            Thread.sleep(BASELINE);
        }
        System.err.println(installed + " CRDs are installed");
    }

    private static void awaitGone(RawApiClient api) throws InterruptedException {
        while (api.get("/apis").contains("spare.example.com")) {
            Thread.sleep(PERIOD);
        }
    }

    /** Downloads and discards a document, and returns its size on the wire. */
    private static long download(RawApiClient api, OpenApiDownload download) throws Exception {
        var http = api.client().getHttpClient();
        var request =
                http.newHttpRequestBuilder()
                        .uri(
                                api.client()
                                        .getMasterUrl()
                                        .toURI()
                                        .resolve(download.path())
                                        .toString())
                        .setHeader("Accept", download.accept())
                        .setHeader("Accept-Encoding", download.encoding())
                        .timeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .build();
        var response = http.sendAsync(request, InputStream.class).get();
        try (var body = response.body()) {
            if (!response.isSuccessful()) {
                throw new IllegalStateException(download.name() + ": status " + response.code());
            }
            return body.transferTo(OutputStream.nullOutputStream());
        }
    }

    /**
     * Measures GET latency while {@code work} runs. GETs start at a fixed rate, so that a stall
     * counts against every request that it delays.
     */
    private static void measure(
            BenchmarkReport report, String name, RawApiClient api, List<Callable<Long>> work)
            throws Exception {
        try (var threads = Executors.newCachedThreadPool()) {
            double cpuBefore = serverCpuSeconds(api);
            long start = System.nanoTime();
            List<Future<Long>> running = work.stream().map(threads::submit).toList();
            var gets = new ArrayList<Future<Double>>();
            do {
                gets.add(threads.submit(() -> millisOfGet(api)));
                Thread.sleep(PERIOD);
            } while (!running.stream().allMatch(Future::isDone));
            double seconds = (System.nanoTime() - start) / 1e9;
            double cpu = serverCpuSeconds(api) - cpuBefore;
            long bytes = 0;
            for (var each : running) {
                bytes = each.get();
            }
            var millis = new double[gets.size()];
            for (int i = 0; i < millis.length; i++) {
                millis[i] = gets.get(i).get();
            }
            var latency = MeasurementSample.of(millis);
            System.err.println(
                    name + ": " + rounded(seconds) + " s, gets in ms " + latency.summary(1));
            report.row(
                    name,
                    rounded(seconds),
                    String.format(Locale.ROOT, "%.2f", cpu),
                    rounded(bytes / 1e6),
                    millis.length,
                    rounded(latency.median()),
                    rounded(latency.quantile(0.99)),
                    rounded(latency.quantile(1)));
        }
    }

    /** Returns the CPU time of the API server's process so far, which includes that of the gets. */
    private static double serverCpuSeconds(RawApiClient api) {
        return api.get("/metrics")
                .lines()
                .filter(line -> line.startsWith("process_cpu_seconds_total"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private static double millisOfGet(RawApiClient api) {
        long start = System.nanoTime();
        api.get("/api/v1/namespaces/default");
        return (System.nanoTime() - start) / 1e6;
    }

    private static String rounded(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
