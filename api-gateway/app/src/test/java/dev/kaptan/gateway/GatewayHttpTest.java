package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

class GatewayHttpTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";

    @TempDir static Path folder;
    private static final ScriptedEngine engine = new ScriptedEngine();
    private static TestGateway gateway;
    private static HttpClient admin;

    @BeforeAll
    static void start() throws IOException {
        gateway = TestGateway.start(folder, config -> engine);
        admin = gateway.admin();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void supportsHttp2AndHttp11() throws Exception {
        engine.on("/version", request -> ScriptedEngine.text("v1"));
        assertThat(gateway.get(admin, "/version").version()).isEqualTo(HttpClient.Version.HTTP_2);
        var older = gateway.request("/version").version(HttpClient.Version.HTTP_1_1).build();
        var response = admin.send(older, BodyHandlers.ofString());
        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
        assertThat(response.body()).isEqualTo("v1");
    }

    @Test
    void everyResponseHasAnAuditIdAndDisablesCaching() throws Exception {
        engine.on("/version", request -> ScriptedEngine.text("v1"));
        var headers = gateway.get(admin, "/version").headers();
        assertThat(headers.firstValue("Audit-Id")).get().asString().hasSize(36);
        assertThat(headers.firstValue("Cache-Control")).hasValue("no-cache, private");
        assertThat(headers.firstValue("Set-Cookie")).isEmpty();
        var given = gateway.get(admin, "/version", "Audit-ID", "mine").headers();
        assertThat(given.firstValue("Audit-Id")).hasValue("mine");
    }

    @Test
    void acceptsTheLongestArgumentOfAnExec() throws Exception {
        engine.on("/long", request -> ScriptedEngine.text("served"));
        String request =
                "GET /long?command="
                        + "x".repeat(128 * 1024)
                        + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
        assertThat(new RawHttpsClient(gateway, "CN=alice,O=system:masters").exchange(request))
                .startsWith("HTTP/1.1 200 ");
    }

    /** The limit applies before authentication. */
    @Test
    void rejectsOversizedHeaders() throws Exception {
        String request =
                "GET /version HTTP/1.1\r\nHost: a\r\nX: " + "x".repeat(270_000) + "\r\n\r\n";
        assertThat(new RawHttpsClient(gateway, "CN=alice").exchange(request))
                .startsWith("HTTP/1.1 431 ")
                .contains("\"kind\":\"Status\"");
    }

    @Test
    void passesTheDecodedRequestToTheEngine() throws Exception {
        engine.on(
                "/apis/rbac.authorization.k8s.io/v1/clusterroles/system:kube-scheduler",
                request ->
                        ScriptedEngine.text(
                                request.info().name()
                                        + "|"
                                        + request.query().first("labelSelector")
                                        + "|"
                                        + request.user().name()));
        var response =
                gateway.get(
                        admin,
                        "/apis/rbac.authorization.k8s.io/v1/clusterroles/system%3Akube-scheduler"
                                + "?labelSelector=a%3Db+c");
        assertThat(response.body()).isEqualTo("system:kube-scheduler|a=b c|admin");
    }

    @Test
    void treatsAnEncodedSlashAsASeparatorLikeGo() throws Exception {
        engine.on(PODS + "/x", request -> ScriptedEngine.text(request.info().name()));
        var response = gateway.get(admin, "/api/v1/namespaces/default%2Fpods/x");
        assertThat(response.body()).isEqualTo("x");
    }

    @Test
    void rejectsAMalformedEscape() throws Exception {
        var client = new RawHttpsClient(gateway, "CN=admin,O=system:masters");
        assertThat(client.exchange("GET /api/%zz HTTP/1.1\r\nHost: x\r\n\r\n"))
                .startsWith("HTTP/1.1 400");
    }

    /** Jetty rejects the request before our code sees it. */
    @Test
    void returnsAStatusForMalformedHttp() throws Exception {
        var client = new RawHttpsClient(gateway, "CN=admin,O=system:masters");
        assertThat(client.exchange("GET /api HTTP/1.1\r\nHost: x\r\nContent-Length: x\r\n\r\n"))
                .startsWith("HTTP/1.1 400")
                .contains("\"kind\":\"Status\"", "\"reason\":\"BadRequest\"");
    }

    @Test
    void returnsAStatusForAnUnknownPath() throws Exception {
        var response = gateway.get(admin, "/api/v1/nowhere");
        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/json");
        var status = Json.parse(response.body());
        assertThat(Json.text(status, "kind")).isEqualTo("Status");
        assertThat(Json.text(status, "reason")).isEqualTo("NotFound");
    }

    @Test
    void writesTheStatusAsYamlIfRequested() throws Exception {
        var response = gateway.get(admin, "/api/v1/nowhere", "Accept", "application/yaml");
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/yaml");
        assertThat(response.body()).contains("kind: Status").contains("code: 404");
    }

    @Test
    void rejectsABodyOverThreeMebibytes() throws Exception {
        engine.on(
                PODS, request -> ScriptedEngine.text(String.valueOf(request.body().read().length)));
        var limit = new byte[3 * 1024 * 1024];
        assertThat(post(limit).body()).isEqualTo("3145728");
        var over = post(new byte[limit.length + 1]);
        assertThat(over.statusCode()).isEqualTo(413);
        assertThat(over.body()).contains("Request entity too large: limit is 3145728");
    }

    /** The body is larger than the buffers of both sockets. */
    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void aPartlyReadBodyDoesNotLoseTheResponse(HttpClient.Version version) throws Exception {
        engine.on(
                PODS, request -> ScriptedEngine.text(String.valueOf(request.body().read().length)));
        var body = BodyPublishers.ofByteArray(new byte[32 << 20]);
        var request = gateway.request(PODS).version(version).POST(body).build();

        var response = admin.send(request, BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.headers().allValues("Connection")).isEmpty();
    }

    @Test
    void stopsDiscardingAHugeBody() throws Exception {
        engine.on(
                PODS, request -> ScriptedEngine.text(String.valueOf(request.body().read().length)));
        var client = new RawHttpsClient(gateway, "CN=admin,O=system:masters");

        assertThat(client.upload(PODS, 256 << 20)).isBetween(64L << 20, 128L << 20);
    }

    @Test
    void stopsDiscardingAHugeBodyOverHttp2() throws Exception {
        engine.on(
                PODS, request -> ScriptedEngine.text(String.valueOf(request.body().read().length)));
        var sent = new AtomicInteger();
        var mebibyte = new byte[1 << 20];
        var parts = Stream.generate(() -> mebibyte).limit(256).peek(_ -> sent.incrementAndGet());
        var body = BodyPublishers.ofByteArrays(parts::iterator);

        // The reset of the stream may reach the client's caller before the response does.
        admin.sendAsync(
                        gateway.request(PODS).version(HttpClient.Version.HTTP_2).POST(body).build(),
                        BodyHandlers.discarding())
                .handle((_, _) -> "ended")
                .get(1, TimeUnit.MINUTES);

        assertThat(sent).hasValueBetween(64, 128);
    }

    @Test
    void rejectsABodyOfUnknownLengthOverThreeMebibytes() throws Exception {
        engine.on(
                PODS, request -> ScriptedEngine.text(String.valueOf(request.body().read().length)));
        var over = new byte[3 * 1024 * 1024 + 1];
        var request =
                gateway.request(PODS)
                        .POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(over)));
        var response = admin.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(413);
    }

    private static java.net.http.HttpResponse<String> post(byte[] body) throws Exception {
        var request = gateway.request(PODS).POST(BodyPublishers.ofByteArray(body)).build();
        return admin.send(request, BodyHandlers.ofString());
    }

    @Test
    void compressesOnlyLargeResponses() throws Exception {
        var big = "x".repeat(200 * 1024);
        engine.on(PODS, request -> ScriptedEngine.text(big));
        var request = gateway.request(PODS).header("Accept-Encoding", "gzip").build();
        var response = admin.send(request, BodyHandlers.ofByteArray());
        assertThat(response.headers().firstValue("Content-Encoding")).hasValue("gzip");
        var plain = new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes();
        assertThat(new String(plain, StandardCharsets.UTF_8)).isEqualTo(big);
        engine.on(PODS, any -> ScriptedEngine.text("small"));
        var small = admin.send(request, BodyHandlers.ofString());
        assertThat(small.headers().firstValue("Content-Encoding")).isEmpty();
        assertThat(small.body()).isEqualTo("small");
    }

    @Test
    void writesWarningsAsHeaders() throws Exception {
        engine.on(
                PODS,
                request ->
                        new ApiResponse.Document(
                                201,
                                "application/json",
                                ApiResponse.Content.of("{}".getBytes(StandardCharsets.UTF_8)),
                                List.of("unknown field \"spec.foo\""),
                                Map.of("ETag", "\"7\"")));
        var response = gateway.get(admin, PODS);
        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.headers().firstValue("Warning"))
                .hasValue("299 - \"unknown field \\\"spec.foo\\\"\"");
        assertThat(response.headers().firstValue("ETag")).hasValue("\"7\"");
    }

    @Test
    void sendsTheWarningsOfAFailure() throws Exception {
        engine.on(
                PODS,
                request -> {
                    throw ApiException.badRequest("wrong").afterWarnings(List.of("odd"));
                });
        var response = gateway.get(admin, PODS);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.headers().allValues("Warning")).containsExactly("299 - \"odd\"");
    }

    @Test
    void doesNotResendADocumentThatTheClientHasCached() throws Exception {
        engine.on(
                "/version",
                request ->
                        new ApiResponse.Document(
                                200,
                                "application/json",
                                ApiResponse.Content.of("{}".getBytes(StandardCharsets.UTF_8)),
                                List.of(),
                                Map.of("ETag", "\"7\"", "Cache-Control", "public")));
        for (var known : Map.of("\"7\"", 304, "W/\"6\", W/\"7\"", 304, "\"8\"", 200).entrySet()) {
            var request =
                    gateway.request("/version").header("If-None-Match", known.getKey()).build();
            var response = admin.send(request, BodyHandlers.ofString());
            assertThat(response.statusCode()).as(known.getKey()).isEqualTo(known.getValue());
            assertThat(response.body()).isEqualTo(known.getValue() == 304 ? "" : "{}");
            assertThat(response.headers().firstValue("ETag")).hasValue("\"7\"");
            assertThat(response.headers().allValues("Cache-Control")).containsExactly("public");
        }
    }

    @Test
    void prettyPrintsJsonForHumans() throws Exception {
        var json = "{\"a\":{},\"b\":[1,{\"c\":\"{\\\",\"}],\"d\":[]}";
        engine.on(
                "/version",
                request ->
                        ScriptedEngine.document(
                                "application/json", json.getBytes(StandardCharsets.UTF_8)));
        var lines =
                """
                {
                  "a": {},
                  "b": [
                    1,
                    {
                      "c": "{\\","
                    }
                  ],
                  "d": []
                }
                """;
        assertThat(gateway.get(admin, "/version").body()).isEqualTo(json);
        assertThat(gateway.get(admin, "/version?pretty=true").body()).isEqualTo(lines);
        var curl = gateway.request("/version").header("User-Agent", "curl/8.0").build();
        assertThat(admin.send(curl, BodyHandlers.ofString()).body()).isEqualTo(lines);
    }

    @Test
    void respondsToHeadWithoutABody() throws Exception {
        engine.on("/version", request -> ScriptedEngine.text("12345"));
        var head = gateway.request("/version").method("HEAD", BodyPublishers.noBody()).build();
        var response = admin.send(head, BodyHandlers.ofString());
        assertThat(response.headers().firstValue("Content-Length")).hasValue("5");
        assertThat(response.body()).isEmpty();
    }

    /** Java's client discards a response if its upload fails. */
    @ParameterizedTest
    @CsvSource({
        "HTTP_2, /version, admin, 2, 200",
        "HTTP_2, /version, admin, 1000000, 200",
        "HTTP_2, /missing, admin, 2, 404",
        "HTTP_2, /missing, admin, 1000000, 404",
        "HTTP_2, /version, expired, 2, 401",
        "HTTP_2, /missing, anonymous, 2, 403",
        "HTTP_1_1, /version, admin, 2, 200",
        "HTTP_1_1, /version, admin, 1000000, 200",
        "HTTP_1_1, /missing, admin, 2, 404",
        "HTTP_1_1, /missing, admin, 1000000, 404",
        "HTTP_1_1, /version, expired, 2, 401",
        "HTTP_1_1, /missing, anonymous, 2, 403",
    })
    void aLateRequestBodyDoesNotLoseTheResponse(
            HttpClient.Version version, String path, String user, int bytes, int status)
            throws Exception {
        engine.on("/version", request -> ScriptedEngine.text("early"));
        var late = CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS);
        var content = BodyPublishers.ofByteArray(new byte[bytes]);
        var body =
                BodyPublishers.fromPublisher(
                        subscriber -> late.execute(() -> content.subscribe(subscriber)), bytes);
        var request = gateway.request(path).version(version).POST(body);
        if (user.equals("expired")) {
            request.header("Authorization", "Bearer expired");
        }
        var client = user.equals("admin") ? admin : gateway.withoutCertificate();

        var response = client.send(request.build(), BodyHandlers.ofString());

        assertThat(response.version()).isEqualTo(version);
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().allValues("Connection")).isEmpty();
        assertThat(response.body()).contains(status == 200 ? "early" : "Failure");
    }

    @Test
    void passesOptionsRequestsToTheEngine() throws Exception {
        engine.on("/version", request -> ScriptedEngine.text(request.method()));
        var options =
                gateway.request("/version").method("OPTIONS", BodyPublishers.noBody()).build();
        assertThat(admin.send(options, BodyHandlers.ofString()).body()).isEqualTo("OPTIONS");
    }

    @Test
    void turnsABugIntoAnInternalError() throws Exception {
        engine.on(
                "/version",
                request -> {
                    throw new IllegalStateException("broken on purpose");
                });
        var response = gateway.get(admin, "/version");
        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(response.body()).contains("Internal error occurred: broken on purpose");
    }

    @Test
    void showsMetricsToUsersWithPermission() throws Exception {
        engine.on(PODS, request -> ScriptedEngine.text("{}"));
        gateway.get(admin, PODS);
        var metrics = gateway.get(admin, "/metrics");
        assertThat(metrics.body())
                .contains("apiserver_request_total{code=\"200\"")
                .contains("apiserver_request_duration_seconds_bucket")
                .contains("apiserver_current_inflight_requests{request_kind=\"mutating\"}");
        var anonymous = gateway.get(gateway.withoutCertificate(), "/metrics");
        assertThat(anonymous.statusCode()).isEqualTo(403);
        assertThat(anonymous.body())
                .contains(
                        "forbidden: User \\\"system:anonymous\\\" cannot get path"
                                + " \\\"/metrics\\\"");
    }
}
