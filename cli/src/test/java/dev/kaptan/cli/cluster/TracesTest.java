package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Tests that a collector receives the spans of all services for a Pod in one trace. */
@Tag("integration")
class TracesTest {

    private static final String ENDPOINT = "management.opentelemetry.tracing.export.otlp.endpoint";

    private static final String POST = "POST /api/v1/namespaces/{:namespace}/pods";
    private static final String ENGINE = "kaptan-agent runtime.v1.";

    /** An OTLP span, decoded by protobuf field number. */
    private record Span(String service, String trace, String id, String parent, String name) {}

    @TempDir static Path folder;
    private static final Queue<Span> SPANS = new ConcurrentLinkedQueue<>();
    private static HttpServer collector;
    private static InProcessCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        collector =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext("/v1/traces", TracesTest::receive);
        collector.start();
        System.setProperty(
                ENDPOINT, "http://127.0.0.1:" + collector.getAddress().getPort() + "/v1/traces");
        cluster = InProcessCluster.simulated(folder.resolve("data"), 1);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
        System.clearProperty(ENDPOINT);
        collector.stop(0);
    }

    private static void receive(HttpExchange exchange) throws IOException {
        var request = UnknownFieldSet.parseFrom(exchange.getRequestBody().readAllBytes());
        messages(request, 1)
                .forEach(resource -> {
                    String service =
                            messages(resource, 1)
                                    .flatMap(each -> messages(each, 1))
                                    .filter(each -> text(each, 1).equals("service.name"))
                                    .flatMap(each -> messages(each, 2))
                                    .map(each -> text(each, 1))
                                    .findFirst()
                                    .orElse("");
                    messages(resource, 2)
                            .flatMap(scope -> messages(scope, 2))
                            .map(span ->
                                    new Span(
                                            service,
                                            hex(span, 1),
                                            hex(span, 2),
                                            hex(span, 4),
                                            text(span, 5)))
                            .forEach(SPANS::add);
                });
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    private static Stream<UnknownFieldSet> messages(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList().stream()
                .map(bytes -> {
                    try {
                        return UnknownFieldSet.parseFrom(bytes);
                    } catch (IOException e) {
                        throw new IllegalArgumentException(e);
                    }
                });
    }

    private static String text(UnknownFieldSet message, int field) {
        var values = message.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? "" : values.getFirst().toStringUtf8();
    }

    private static String hex(UnknownFieldSet message, int field) {
        var values = message.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? "" : HexFormat.of().formatHex(values.getFirst().toByteArray());
    }

    /** Sends a create request with the given headers, and returns the UID of the created object. */
    private static String create(String name, String... headers) throws Exception {
        var http = cluster.client().getHttpClient();
        var request =
                http.newHttpRequestBuilder()
                        .uri(cluster.client().getMasterUrl() + "api/v1/namespaces/default/pods")
                        .post(
                                "application/json",
                                """
                                {"metadata": {"name": "%s"}, "spec":
                                  {"containers": [{"name": "main", "image": "example.org/web:1"}]}}
                                """
                                        .formatted(name));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        String response = http.sendAsync(request.build(), String.class).get().body();
        return new ObjectMapper().readTree(response).path("metadata").path("uid").asString("");
    }

    private static List<Span> of(String trace) {
        return SPANS.stream().filter(each -> each.trace().equals(trace)).toList();
    }

    private static List<String> names(List<Span> spans) {
        return spans.stream().map(each -> each.service() + " " + each.name()).toList();
    }

    private static boolean complete(List<Span> trace) {
        var ids = trace.stream().map(Span::id).toList();
        return trace.stream()
                .allMatch(each -> each.parent().isEmpty() || ids.contains(each.parent()));
    }

    @Test
    void aPodHasOneTraceFromItsRequestToItsContainer() throws Exception {
        var trace = create("web").replace("-", "");
        var all =
                TestCluster.await(
                        "the Pod's trace",
                        () -> of(trace),
                        found ->
                                complete(found)
                                        && names(found)
                                                .containsAll(
                                                        List.of(
                                                                "kaptan-gateway " + POST,
                                                                "kaptan-gateway Create etcd3",
                                                                "kaptan-scheduler Bind",
                                                                "kaptan-agent syncPod",
                                                                ENGINE
                                                                        + "RuntimeService/RunPodSandbox",
                                                                ENGINE + "ImageService/PullImage",
                                                                ENGINE
                                                                        + "RuntimeService/CreateContainer",
                                                                ENGINE
                                                                        + "RuntimeService/StartContainer")));
        assertThat(all)
                .filteredOn(each -> each.parent().isEmpty())
                .extracting(Span::name)
                .containsExactly(POST);
    }

    /** As upstream, only trusted clients may decide what is traced. */
    @Test
    void continuesOnlyTheAdministratorsTraces() throws Exception {
        var others = "0af7651916cd43dd8448eb211c80319c";
        create(
                "no",
                "traceparent",
                "00-" + others + "-b7ad6b7169203331-01",
                "Impersonate-User",
                "ann");
        var own = "4bf92f3577b34da6a3ce929d0e0e4736";
        var pod = create("yes", "traceparent", "00-" + own + "-00f067aa0ba902b7-01");
        var spans =
                TestCluster.await(
                        "the request",
                        () -> of(own),
                        found -> names(found).contains("kaptan-gateway " + POST));
        assertThat(spans)
                .filteredOn(each -> each.name().equals(POST))
                .extracting(Span::parent)
                .containsExactly("00f067aa0ba902b7");
        TestCluster.await(
                "the Pod's own trace",
                () -> names(of(pod.replace("-", ""))),
                found -> found.contains("kaptan-gateway " + POST));
        assertThat(of(others)).as("spans leave in their order").isEmpty();
    }
}
