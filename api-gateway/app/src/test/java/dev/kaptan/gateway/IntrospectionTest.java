package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** Tests what a real gateway tells about itself, and the formats that only it serves. */
class IntrospectionTest {

    private static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

    private static TestGateway gateway;
    private static HttpClient admin;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        gateway =
                TestGateway.start(
                        folder,
                        ApiServer::start,
                        "--kaptan.gateway.store.endpoints=http://ann:password@127.0.0.1:1");
        admin = gateway.admin();
    }

    @AfterAll
    static void stop() {
        admin.shutdownNow();
        gateway.close();
    }

    private static HttpResponse<InputStream> send(HttpRequest.Builder request) throws Exception {
        return admin.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    private static String text(String path) throws Exception {
        return new String(
                send(gateway.request(path)).body().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void flagzShowsNoSecretAndNeedsAPermission() throws Exception {
        assertThat(text("/flagz"))
                .contains("etcd-servers=[http://127.0.0.1:1]", "tokens.csv")
                .doesNotContain("password", "root-token", "PRIVATE KEY");
        assertThat(send(gateway.request("/flagz").header("Impersonate-User", "ann")).statusCode())
                .isEqualTo(403);
        assertThat(
                        send(gateway.request("/flagz")
                                        .header("Impersonate-User", "ann")
                                        .header("Impersonate-Group", "system:monitoring"))
                                .statusCode())
                .isEqualTo(200);
    }

    @Test
    @Tag("nightly")
    void renewsItsLeaseAndDeletesTheExpiredOnesOfOtherServers() throws Exception {
        var first = Json.parse(text(LEASES)).at("/items/0/spec");
        for (String component : List.of("kube-apiserver", "other")) {
            var lease =
                    """
                    {"metadata": {"name": "%1$s", "labels": {"apiserver.kubernetes.io/identity": "%1$s"}},
                     "spec": {"leaseDurationSeconds": 3600, "renewTime": "2020-01-01T00:00:00.000000Z"}}
                    """
                            .formatted(component);
            assertThat(
                            send(gateway.request(LEASES)
                                            .header("Content-Type", "application/json")
                                            .POST(HttpRequest.BodyPublishers.ofString(lease)))
                                    .statusCode())
                    .isEqualTo(201);
        }

        Polling.await("the deletion")
                .until(() -> Json.parse(text(LEASES)).path("items").size() == 2);

        var leases = Json.parse(text(LEASES));
        assertThat(leases.at("/items/1/metadata/name").asString()).isEqualTo("other");
        assertThat(leases.at("/items/0/spec/holderIdentity"))
                .isEqualTo(first.path("holderIdentity"));
        assertThat(leases.at("/items/0/spec/renewTime")).isNotEqualTo(first.path("renewTime"));
    }

    @Test
    void compressesAWatchList() throws Exception {
        var response =
                send(
                        gateway.request(
                                        LEASES
                                                + "?watch=true&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan")
                                .header("Accept-Encoding", "gzip"));

        assertThat(response.headers().allValues("Content-Encoding")).containsExactly("gzip");
        try (var events =
                new BufferedReader(
                        new InputStreamReader(
                                new GZIPInputStream(response.body()), StandardCharsets.UTF_8))) {
            var lease = Json.parse(events.readLine()).at("/object/metadata");
            assertThat(lease.path("name").asString()).matches("apiserver-[a-z2-7]{26}");
            assertThat(Json.text(lease, "labels", "apiserver.kubernetes.io/identity"))
                    .isEqualTo("kube-apiserver");
        }
    }

    /** The field numbers are those of Prometheus' {@code metrics.proto}. */
    @Test
    void servesRequestDurationsAsClassicAndNativeHistogramsInProtobuf() throws Exception {
        Polling.await("a finished request")
                .until(() ->
                        text("/metrics").contains("apiserver_request_duration_seconds_bucket"));
        var body =
                send(gateway.request("/metrics")
                                .header(
                                        "Accept",
                                        "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited"))
                        .body();

        var families = new HashMap<String, UnknownFieldSet>();
        for (var next = UnknownFieldSet.newBuilder();
                next.mergeDelimitedFrom(body);
                next = UnknownFieldSet.newBuilder()) {
            var family = next.build();
            families.put(
                    family.getField(1).getLengthDelimitedList().getFirst().toStringUtf8(), family);
        }

        assertThat(families).containsKey("apiserver_request_total");
        var histogram = child(child(families.get("apiserver_request_duration_seconds"), 4), 7);
        assertThat(histogram.asMap())
                .as("buckets, schema and positive spans")
                .containsKeys(3, 5, 12);
    }

    private static UnknownFieldSet child(UnknownFieldSet message, int field) throws Exception {
        return UnknownFieldSet.parseFrom(
                message.getField(field).getLengthDelimitedList().getFirst());
    }
}
