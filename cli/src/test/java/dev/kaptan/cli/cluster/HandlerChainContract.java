package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.internal.SSLUtils;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;

/**
 * What every API server does around a request, whatever its preset and transport. kube-apiserver
 * passes it too.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
abstract class HandlerChainContract {

    private static final String CONFIG_MAPS = "api/v1/namespaces/default/configmaps";
    private static final String WHO_AM_I = "apis/authentication.k8s.io/v1/selfsubjectreviews";

    KubernetesClient admin;

    /** Starts the server, and returns a client of its administrator. */
    abstract KubernetesClient connect() throws Exception;

    /** Stops what {@link #connect} has started. */
    void disconnect() throws Exception {}

    @BeforeAll
    void start() throws Exception {
        admin = connect();
        Polling.await("the API server")
                .ignoreExceptions()
                .until(() ->
                        get("readyz").isSuccessful()
                                && get("api/v1/namespaces/default").isSuccessful());
    }

    @AfterAll
    void stop() throws Exception {
        try (var _ = admin) {
            disconnect();
        }
    }

    private static HttpResponse<byte[]> send(
            KubernetesClient client, String path, String body, String... headers) {
        var request =
                client.getHttpClient().newHttpRequestBuilder().uri(client.getMasterUrl() + path);
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        if (body != null) {
            request.post("application/json", body);
        }
        return client.getHttpClient().sendAsync(request.build(), byte[].class).join();
    }

    private HttpResponse<byte[]> get(String path, String... headers) {
        return send(admin, path, null, headers);
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private String uniqueName() {
        return "contract-" + UUID.randomUUID();
    }

    private String createConfigMap(int bytes) {
        var name = uniqueName();
        var body =
                "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"key\":\"%s\"}}"
                        .formatted(name, "x".repeat(bytes));
        assertThat(send(admin, CONFIG_MAPS, body).code()).isEqualTo(201);
        return name;
    }

    @Test
    void impersonatesAUserWithUidGroupsAndExtras() {
        var response =
                send(
                        admin,
                        WHO_AM_I,
                        "{}",
                        "Impersonate-User",
                        "ann",
                        "Impersonate-Uid",
                        "7",
                        "Impersonate-Group",
                        "dev",
                        "Impersonate-Extra-Example.com%2FTeam",
                        "blue");

        assertThat(Json.parse(response.body()).at("/status/userInfo"))
                .isEqualTo(
                        Json.parse(
                                """
                                {"username": "ann", "uid": "7", "groups": ["dev", "system:authenticated"], "extra": {"example.com/team": ["blue"]}}
                                """));
        assertThat(get(CONFIG_MAPS, "Impersonate-User", "ann").code()).isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Impersonate-Group", "Impersonate-Uid", "Impersonate-Extra-Team"})
    void refusesImpersonationWithoutAUser(String header) {
        var response = get(CONFIG_MAPS, header, "dev");

        boolean constrained =
                new ServerRelease(admin).get().enables(FeatureGate.CONSTRAINED_IMPERSONATION);
        assertThat(response.code()).isEqualTo(constrained ? 400 : 500);
        assertThat(text(response)).contains("without impersonating a user");
    }

    @Test
    void eachImpersonatedAttributeNeedsItsOwnPermission() {
        var name = uniqueName();
        admin.resourceList(
                        """
                        ---
                        {apiVersion: v1, kind: ServiceAccount, metadata: {name: NAME, namespace: default}}
                        ---
                        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: NAME},
                         rules: [{apiGroups: [""], resources: [users], verbs: [impersonate]}]}
                        ---
                        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: NAME},
                         roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: NAME},
                         subjects: [{kind: ServiceAccount, name: NAME, namespace: default}]}
                        """
                                .replace("NAME", name))
                .items()
                .forEach(object -> admin.resource(object).create());
        var token =
                "Bearer "
                        + admin.serviceAccounts()
                                .inNamespace("default")
                                .withName(name)
                                .tokenRequest()
                                .getStatus()
                                .getToken();

        try (var robot = KubernetesClientFactory.withoutCredentials(admin, new Interceptor() {})) {
            Polling.await("the permission")
                    .until(() ->
                            send(
                                            robot,
                                            WHO_AM_I,
                                            "{}",
                                            "Authorization",
                                            token,
                                            "Impersonate-User",
                                            "ann")
                                    .isSuccessful());
            Map.of(
                            "Impersonate-Group",
                            "groups",
                            "Impersonate-Uid",
                            "uids",
                            "Impersonate-Extra-Team",
                            "userextras/team")
                    .forEach((header, resource) -> {
                        var response =
                                send(
                                        robot,
                                        WHO_AM_I,
                                        "{}",
                                        "Authorization",
                                        token,
                                        "Impersonate-User",
                                        "ann",
                                        header,
                                        "dev");
                        assertThat(response.code()).isEqualTo(403);
                        assertThat(text(response))
                                .contains("cannot impersonate resource \\\"" + resource);
                    });
            assertThat(send(robot, "version", null, "Authorization", token + "x").code())
                    .isEqualTo(401);
        }
    }

    /** A list waits three seconds for a resourceVersion that does not exist yet. */
    @Test
    void endsARequestAtItsTimeout() {
        var response =
                get(
                        CONFIG_MAPS
                                + "?resourceVersion=999999999&resourceVersionMatch=NotOlderThan&timeout=50ms");

        assertThat(response.code()).isEqualTo(504);
        assertThat(text(response)).contains("request did not complete within the allotted timeout");
        assertThat(get(CONFIG_MAPS + "?timeout=soon").code()).isEqualTo(400);
    }

    @Test
    void indentsJsonOnRequest() {
        assertThat(text(get("api/v1/namespaces/default?pretty=true"))).startsWith("{\n  \"");
        assertThat(text(get("api/v1/namespaces/absent?pretty=true"))).startsWith("{\n  \"");
        assertThat(text(get("api/v1/namespaces/default"))).startsWith("{\"");
    }

    @Test
    void compressesOnlyLargeResponses() throws IOException {
        var path = CONFIG_MAPS + "/" + createConfigMap(200_000);

        var response = get(path, "Accept-Encoding", "gzip");

        assertThat(response.headers("content-encoding")).containsExactly("gzip");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes())
                .isEqualTo(get(path).body());
        assertThat(
                        get("api/v1/namespaces/default", "Accept-Encoding", "gzip")
                                .headers("content-encoding"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"api/v1/namespaces/default", "api/v1/namespaces/absent"})
    void everyResponseHasTheStandardHeaders(String path) {
        var response = get(path);
        var flowControl = admin.flowControl().v1();

        assertThat(response.header("content-type")).isEqualTo("application/json");
        assertThat(response.header("cache-control")).isEqualTo("no-cache, private");
        assertThat(response.header("audit-id"))
                .matches("[0-9a-f-]{36}")
                .isNotEqualTo(get(path).header("audit-id"));
        assertThat(get(path, "Audit-ID", "mine").header("audit-id")).isEqualTo("mine");
        assertThat(response.header("x-kubernetes-pf-flowschema-uid"))
                .isEqualTo(
                        flowControl.flowSchema().withName("exempt").get().getMetadata().getUid());
        assertThat(response.header("x-kubernetes-pf-prioritylevel-uid"))
                .isEqualTo(
                        flowControl
                                .priorityLevelConfigurations()
                                .withName("exempt")
                                .get()
                                .getMetadata()
                                .getUid());
    }

    @Test
    void servesRequestMetricsToThoseWhoMayReadThem() {
        assertThat(get("api/v1/namespaces/default/podtemplates/absent").code()).isEqualTo(404);

        Polling.await("the request's counter")
                .untilAsserted(() ->
                        assertThat(text(get("metrics")).lines())
                                .anyMatch(line ->
                                        line.matches(
                                                "apiserver_request_total\\{code=\"404\".*resource=\"podtemplates\".*verb=\"GET\".*"))
                                .anyMatch(line ->
                                        line.startsWith(
                                                "apiserver_flowcontrol_nominal_limit_seats{")));
        assertThat(get("metrics", "Impersonate-User", "ann").code()).isEqualTo(403);
    }

    /** What only a server on a port does. */
    abstract static class OverHttp extends HandlerChainContract {

        private java.net.http.HttpClient jdkClient() throws Exception {
            return java.net.http.HttpClient.newBuilder()
                    .sslContext(SSLUtils.sslContext(admin.getConfiguration()))
                    .build();
        }

        /** Without TLS, a client must know in advance that the server speaks HTTP/2. */
        @Test
        void speaksHttp2() throws Exception {
            var url = URI.create(admin.getMasterUrl() + "version");
            if (url.getScheme().equals("http")) {
                assertThat(getWithPriorKnowledge(url)).contains("gitVersion");
                return;
            }
            try (var client = jdkClient()) {
                var response =
                        client.send(
                                java.net.http.HttpRequest.newBuilder(url).build(),
                                java.net.http.HttpResponse.BodyHandlers.ofString());
                assertThat(response.version()).isEqualTo(java.net.http.HttpClient.Version.HTTP_2);
                assertThat(response.body()).contains("gitVersion");
            }
        }

        /**
         * Sends the preface, SETTINGS and HEADERS (RFC 9113, RFC 7541), and returns the first DATA
         * frame.
         */
        private static String getWithPriorKnowledge(URI url) throws IOException {
            var headers =
                    "\u0082\u0086\4%c%s\1%c%s"
                            .formatted(
                                    url.getPath().length(),
                                    url.getPath(),
                                    url.getAuthority().length(),
                                    url.getAuthority());
            var frames =
                    "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0\0\0%c\1\5\0\0\0\1%s"
                            .formatted(headers.length(), headers);
            try (var socket = new Socket(url.getHost(), url.getPort())) {
                socket.getOutputStream().write(frames.getBytes(StandardCharsets.ISO_8859_1));
                var in = new DataInputStream(socket.getInputStream());
                while (true) {
                    int lengthAndType = in.readInt();
                    in.skipNBytes(5);
                    var payload = in.readNBytes(lengthAndType >>> 8);
                    if ((lengthAndType & 0xff) == 0) {
                        return new String(payload, StandardCharsets.UTF_8);
                    }
                }
            }
        }

        @Test
        void watchesOverWebSocket() throws Exception {
            var name = super.createConfigMap(1);
            var url =
                    admin.getMasterUrl().toString().replaceFirst("^http", "ws")
                            + CONFIG_MAPS
                            + "?watch=true&fieldSelector=metadata.name%3D"
                            + name;
            var first = new CompletableFuture<String>();
            var pinged = new AtomicBoolean();
            var client = jdkClient();
            try {
                client.newWebSocketBuilder()
                        .header(
                                "Origin",
                                admin.getMasterUrl().getProtocol()
                                        + "://"
                                        + admin.getMasterUrl().getAuthority())
                        .buildAsync(
                                URI.create(url),
                                new java.net.http.WebSocket.Listener() {
                                    @Override
                                    public CompletionStage<?> onPing(
                                            java.net.http.WebSocket socket, ByteBuffer payload) {
                                        pinged.set(true);
                                        socket.request(1);
                                        return null;
                                    }

                                    @Override
                                    public CompletionStage<?> onText(
                                            java.net.http.WebSocket socket,
                                            CharSequence text,
                                            boolean last) {
                                        first.complete(text.toString());
                                        return null;
                                    }
                                })
                        .join();

                assertThat(first.get()).contains("\"ADDED\"", name);
                assertThat(pinged.get()).as("pinged first").isEqualTo(url.startsWith("ws:"));
            } finally {
                client.shutdownNow();
            }
        }
    }
}
