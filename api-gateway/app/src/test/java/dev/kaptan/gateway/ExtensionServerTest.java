package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Tests a fake extension API server, reached over HTTPS through a Service, behind the real engine.
 */
class ExtensionServerTest {

    private static final String API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";
    private static final String EXTENSION = "/apis/ext.io/v1";

    private record ReceivedRequest(
            String method, String uri, Map<String, List<String>> headers, String who) {}

    @TempDir static Path folder;
    private static TestGateway gateway;
    private static HttpsServer extension;
    private static TestPki extensionPki;
    private static final BlockingQueue<ReceivedRequest> seen = new LinkedBlockingQueue<>();
    private static final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @BeforeAll
    static void start() throws Exception {
        var proxy = TestPki.in(Files.createDirectory(folder.resolve("proxy")), "front-proxy-ca");
        var identity = proxy.client("CN=front-proxy-client");
        extensionPki = TestPki.in(Files.createDirectory(folder.resolve("extension")), "ext-ca");
        listen(proxy);
        gateway =
                TestGateway.start(
                        folder,
                        ApiServer::start,
                        "--kaptan.gateway.front-proxy.certificate=" + identity.certificate(),
                        "--kaptan.gateway.front-proxy.key=" + identity.key(),
                        "--kaptan.gateway.front-proxy.ca=" + proxy.authorityFile());
        post(
                "/api/v1/namespaces/default/services",
                "{\"metadata\": {\"name\": \"ext\"}, \"spec\": {\"ports\": [{\"port\": 443}]}}");
        gateway.addLoopbackEndpoint("ext", extension.getAddress().getPort());
        post(API_SERVICES, apiService(extensionPki));
        awaitReason("Passed");
    }

    @AfterAll
    static void stop() {
        gateway.close();
        extension.stop(0);
    }

    @BeforeEach
    void clearRequests() {
        seen.clear();
    }

    private static void listen(TestPki clients) throws IOException {
        var server = extensionPki.server("extension", "ext.default.svc");
        var tls = clients.serverTls(server);
        extension =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        extension.setHttpsConfigurator(
                new HttpsConfigurator(tls) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        var desired = tls.getDefaultSSLParameters();
                        desired.setWantClientAuth(true);
                        parameters.setSSLParameters(desired);
                    }
                });
        extension.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        extension.createContext("/", ExtensionServerTest::handle);
        extension.start();
    }

    private static void handle(HttpExchange exchange) throws IOException {
        var session = ((HttpsExchange) exchange).getSSLSession();
        var path = exchange.getRequestURI().getPath();
        seen.add(
                new ReceivedRequest(
                        exchange.getRequestMethod(),
                        exchange.getRequestURI().toString(),
                        Map.copyOf(exchange.getRequestHeaders()),
                        session.getPeerPrincipal().getName()));
        switch (path) {
            case EXTENSION -> respond(exchange, 200, "{\"kind\":\"APIResourceList\"}");
            case EXTENSION + "/echo" ->
                    respond(
                            exchange,
                            201,
                            new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            case EXTENSION + "/watched" -> stream(exchange);
            default -> respond(exchange, 404, "{}");
        }
    }

    private static void respond(HttpExchange exchange, int code, String text) throws IOException {
        var bytes = text.getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.getResponseHeaders().add("X-Extension", "yes");
        exchange.sendResponseHeaders(code, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static void stream(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        try (var out = exchange.getResponseBody()) {
            for (var event = events.take(); !event.equals("end"); event = events.take()) {
                out.write((event + "\n").getBytes(UTF_8));
                out.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String apiService(TestPki trusted) throws IOException {
        return """
        {"metadata": {"name": "v1.ext.io"},
         "spec": {"group": "ext.io", "version": "v1", "groupPriorityMinimum": 100,
                  "versionPriority": 15, "caBundle": "%s",
                  "service": {"name": "ext", "namespace": "default"}}}
        """
                .formatted(bundle(trusted));
    }

    private static String bundle(TestPki trusted) throws IOException {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(trusted.authorityFile()));
    }

    private static void post(String path, String body) throws Exception {
        var response = send("POST", path, "application/json", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private static HttpResponse<String> send(
            String method, String path, String type, String body, String... headers)
            throws Exception {
        var request =
                gateway.request(path)
                        .header("Content-Type", type)
                        .method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return gateway.admin().send(request.build(), BodyHandlers.ofString());
    }

    private static void awaitReason(String reason) throws Exception {
        Polling.await(reason)
                .until(
                        () -> gateway.get(gateway.admin(), API_SERVICES + "/v1.ext.io").body(),
                        body -> body.contains("\"reason\":\"" + reason + "\""));
    }

    /** Returns the first request for a path. The gateway may request other paths at any time. */
    private static ReceivedRequest request(String path) throws InterruptedException {
        while (true) {
            var next = seen.poll(30, TimeUnit.SECONDS);
            assertThat(next).as(path).isNotNull();
            if (next.uri().startsWith(path)) {
                return next;
            }
        }
    }

    @Test
    void forwardsTheUserAndPreventsSpoofingIt() throws Exception {
        var response =
                send(
                        "PUT",
                        EXTENSION + "/echo?x=%20y",
                        "text/plain",
                        "hello",
                        "X-Remote-User",
                        "evil",
                        "X-Remote-Extra-Scopes",
                        "evil",
                        "Impersonate-User",
                        "joe",
                        "Impersonate-Group",
                        "system:masters",
                        "Impersonate-Extra-a%2Fb",
                        "c");

        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.body()).isEqualTo("hello");
        assertThat(response.headers().firstValue("X-Extension")).contains("yes");
        var request = request(EXTENSION + "/echo");
        assertThat(request.method()).isEqualTo("PUT");
        assertThat(request.uri()).isEqualTo(EXTENSION + "/echo?x=%20y");
        assertThat(request.who()).isEqualTo("CN=front-proxy-client");
        var headers = request.headers();
        assertThat(headers.get("X-remote-user")).containsExactly("joe");
        assertThat(headers.get("X-remote-group"))
                .contains("system:masters", "system:authenticated");
        assertThat(headers.get("X-remote-extra-a%2fb")).containsExactly("c");
        assertThat(headers).doesNotContainKeys("X-remote-extra-scopes", "Impersonate-user");
    }

    @Test
    void authorizesBeforeProxying() throws Exception {
        var alice = gateway.clientOf("CN=alice");
        assertThat(gateway.get(alice, EXTENSION + "/echo").statusCode()).isEqualTo(403);
    }

    @Test
    void streamsEventsAsTheyArrive() throws Exception {
        var request = gateway.request(EXTENSION + "/watched?watch=true").build();
        events.add("one");
        var response = gateway.admin().send(request, BodyHandlers.ofInputStream());
        try (var lines = new BufferedReader(new InputStreamReader(response.body(), UTF_8))) {
            assertThat(lines.readLine()).isEqualTo("one");
            events.add("two");
            assertThat(lines.readLine()).isEqualTo("two");
            events.add("end");
            assertThat(lines.readLine()).isNull();
        }
    }

    @Test
    void trustsOnlyTheConfiguredCa() throws Exception {
        var merge = "application/merge-patch+json";
        var patch = "{\"spec\": {\"caBundle\": \"%s\"}}";
        send("PATCH", API_SERVICES + "/v1.ext.io", merge, patch.formatted(bundle(gateway.pki)));
        awaitReason("FailedDiscoveryCheck");
        assertThat(gateway.get(gateway.admin(), EXTENSION + "/echo").statusCode()).isEqualTo(503);
        send("PATCH", API_SERVICES + "/v1.ext.io", merge, patch.formatted(bundle(extensionPki)));
        awaitReason("Passed");
    }

    @Test
    void publishesTheAuthenticationConfigForExtensionServers() throws Exception {
        var map =
                gateway.get(
                        gateway.admin(),
                        "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication");
        var data = Json.parse(map.body()).path("data");
        assertThat(data.path("requestheader-allowed-names").asString())
                .isEqualTo("[\"front-proxy-client\"]");
        assertThat(data.path("requestheader-client-ca-file").asString())
                .startsWith("-----BEGIN CERTIFICATE-----");
    }
}
