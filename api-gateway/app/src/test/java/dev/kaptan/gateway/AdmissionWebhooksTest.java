package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

/**
 * Tests admission webhooks over HTTPS: behind a Service, at a URL, unresponsive and unreachable.
 */
class AdmissionWebhooksTest {

    private static final String API = "/apis/admissionregistration.k8s.io/v1/";
    private static final String VALIDATING = API + "validatingwebhookconfigurations";
    private static final String MUTATING = API + "mutatingwebhookconfigurations";
    private static final String SLICES = "/apis/discovery.k8s.io/v1/endpointslices";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    /** Long enough for a slow host, and the maximum that a webhook may have. */
    private static final int TIMEOUT_SECONDS = 30;

    @TempDir static Path folder;
    private static final CountDownLatch finished = new CountDownLatch(1);
    private static final CountDownLatch hanging = new CountDownLatch(5);
    private static TestGateway gateway;
    private static HttpsServer webhooks;
    private static String authorities;

    @BeforeAll
    static void start() throws Exception {
        var pki = TestPki.in(Files.createDirectory(folder.resolve("hooks")), "hooks-ca");
        authorities = Base64.getEncoder().encodeToString(Files.readAllBytes(pki.authorityFile()));
        webhooks = pki.httpsServer("hooks", "hooks.default.svc");
        webhooks.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        webhooks.createContext("/", AdmissionWebhooksTest::respond);
        webhooks.start();
        gateway = TestGateway.start(folder, ApiServer::start);
        post(
                "/api/v1/namespaces/default/services",
                "{\"metadata\": {\"name\": \"hooks\"}, \"spec\": {\"ports\": [{\"port\": 443}]}}");
        gateway.addLoopbackEndpoint("hooks", port());
        configure(MUTATING, "labels", service("/label"), "Fail", TIMEOUT_SECONDS);
        configure(VALIDATING, "words", service("/refuse"), "Fail", TIMEOUT_SECONDS);
        configure(VALIDATING, "envtest", url(port(), "//refuse"), "Fail", TIMEOUT_SECONDS);
        configure(VALIDATING, "dots", url(port(), "/../a/.././refuse/"), "Fail", TIMEOUT_SECONDS);
        configure(VALIDATING, "slash", service("/refuse/"), "Fail", TIMEOUT_SECONDS);
        configure(VALIDATING, "silent", url(port(), "/silent"), "Fail", TIMEOUT_SECONDS);
        configure(VALIDATING, "late", url(port(), "/late"), "Fail", 2);
        configure(VALIDATING, "gone", url(1, "/gone"), "Fail", 2);
        configure(VALIDATING, "lenient", url(1, "/gone"), "Ignore", 2);
        for (String cached : new String[] {MUTATING, VALIDATING, SLICES}) {
            gateway.get(gateway.admin(), cached);
        }
    }

    @AfterAll
    static void stop() {
        finished.countDown();
        gateway.close();
        webhooks.stop(0);
    }

    private static int port() {
        return webhooks.getAddress().getPort();
    }

    private static void respond(HttpExchange exchange) throws IOException {
        var request = Json.parse(exchange.getRequestBody().readAllBytes()).path("request");
        String output =
                switch (exchange.getRequestURI().getPath()) {
                    case "/label" -> {
                        String patch =
                                "[{\"op\": \"add\", \"path\": \"/data\", \"value\": {\"by\":"
                                        + " \"webhook\"}}]";
                        yield "\"allowed\": true, \"warnings\": [\"changed\"], \"patchType\":"
                                + " \"JSONPatch\", \"patch\": \""
                                + Base64.getEncoder().encodeToString(patch.getBytes(UTF_8))
                                + "\"";
                    }
                    case "/refuse" ->
                            "\"allowed\": false, \"status\": {\"code\": 403, \"message\": \"not"
                                    + " today\"}";
                    default -> {
                        hanging.countDown();
                        await(finished);
                        yield "\"allowed\": true";
                    }
                };
        byte[] review =
                """
                {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1",
                 "response": {"uid": "%s", %s}}
                """
                        .formatted(Json.text(request, "uid"), output)
                        .getBytes(UTF_8);
        exchange.sendResponseHeaders(200, review.length);
        exchange.getResponseBody().write(review);
        exchange.close();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String service(String path) {
        return "\"service\": {\"name\": \"hooks\", \"namespace\": \"default\", \"path\": \"%s\"}"
                .formatted(path);
    }

    private static String url(int port, String path) {
        return "\"url\": \"https://127.0.0.1:" + port + path + "\"";
    }

    /** Each webhook matches the ConfigMaps that have its name as a label. */
    private static void configure(
            String kind, String name, String client, String policy, int seconds) throws Exception {
        post(
                kind,
                """
                {"metadata": {"name": "%1$s"}, "webhooks": [{"name": "%1$s.example.com",
                  "clientConfig": {%2$s, "caBundle": "%3$s"}, "failurePolicy": "%4$s",
                  "rules": [{"operations": ["CREATE"], "apiGroups": [""], "apiVersions": ["v1"],
                    "resources": ["configmaps"]}],
                  "objectSelector": {"matchLabels": {"%1$s": "yes"}}, "timeoutSeconds": %5$d,
                  "sideEffects": "None", "admissionReviewVersions": ["v1"]}]}
                """
                        .formatted(name, client, authorities, policy, seconds));
    }

    private static void post(String path, String body) throws Exception {
        var response = send(path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private static HttpResponse<String> send(String path, String body) throws Exception {
        var request =
                gateway.request(path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body))
                        .build();
        return gateway.admin().send(request, BodyHandlers.ofString());
    }

    private static HttpResponse<String> map(String name, String label) throws Exception {
        return send(
                MAPS,
                "{\"metadata\": {\"name\": \"%s\", \"labels\": {\"%s\": \"yes\"}}}"
                        .formatted(name, label));
    }

    private static String message(HttpResponse<String> response) {
        return Json.text(Json.parse(response.body()), "message");
    }

    @Test
    void mutatesObjectsAndReturnsWarnings() throws Exception {
        var response = map("changed", "labels");

        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        assertThat(Json.text(Json.parse(response.body()), "data", "by")).isEqualTo("webhook");
        assertThat(response.headers().allValues("Warning")).containsExactly("299 - \"changed\"");
    }

    @Test
    void rejectsObjects() throws Exception {
        var response = map("refused", "words");

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(message(response))
                .isEqualTo("admission webhook \"words.example.com\" denied the request: not today");
    }

    @ParameterizedTest
    @ValueSource(strings = {"envtest", "dots", "slash"})
    void cleansThePathOfAWebhook(String webhook) throws Exception {
        assertThat(message(map("unclean", webhook))).endsWith("denied the request: not today");
    }

    @Test
    void anUnreachableWebhookAffectsOnlyRequestsThatNeedIt() throws Exception {
        var response = map("lost", "gone");

        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(message(response))
                .startsWith(
                        "Internal error occurred: failed calling webhook \"gone.example.com\":"
                                + " failed to call webhook: Post"
                                + " \"https://127.0.0.1:1/gone?timeout=2s\": ");
        assertThat(map("kept", "lenient").statusCode()).isEqualTo(201);
    }

    @Test
    void aHangingWebhookDoesNotBlockOtherRequests() throws Exception {
        var waiting = new ArrayList<CompletableFuture<HttpResponse<String>>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 5; i++) {
                String name = "waiting-" + i;
                waiting.add(
                        CompletableFuture.supplyAsync(
                                () -> {
                                    try {
                                        return map(name, "silent");
                                    } catch (Exception e) {
                                        throw new IllegalStateException(e);
                                    }
                                },
                                threads));
            }
            await(hanging);
            assertThat(map("quick", "none").statusCode()).isEqualTo(201);
            assertThat(waiting).noneMatch(CompletableFuture::isDone);
            var late = map("late", "late");
            assertThat(late.statusCode()).isEqualTo(500);
            assertThat(message(late)).endsWith("/late?timeout=2s\": context deadline exceeded");
            finished.countDown();
        }
        for (var response : waiting) {
            assertThat(response.get().statusCode()).isEqualTo(201);
        }
    }
}
