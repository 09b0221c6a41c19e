package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.Reservation;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests the order of the write steps, as seen by a plugin that runs after the built-in ones. */
class PipelineTest {

    private static final String SERVICES = "/api/v1/namespaces/default/services";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";

    /**
     * Reserves one unit and adds a warning for each ConfigMap, and rejects those labelled for
     * rejection.
     */
    private static final class Quota implements ValidatingAdmissionPlugin {
        final AtomicInteger used = new AtomicInteger();
        final ConcurrentLinkedQueue<ObjectNode> seen = new ConcurrentLinkedQueue<>();

        @Override
        public void validate(AdmissionRequest view) {
            var request = AdmissionAttributes.of(view);
            if (request.object() != null && request.isFor("", "services")) {
                seen.add(request.object().deepCopy());
            }
            if (!request.isFor("", "configmaps") || request.oldObject() != null) {
                return;
            }
            request.warn("one more");
            used.incrementAndGet();
            request.reserve(
                    new Reservation() {
                        @Override
                        public void commit() {}

                        @Override
                        public void release() {
                            used.decrementAndGet();
                        }
                    });
            if (Json.at(request.requireObject(), "metadata", "labels").has("refuse")) {
                throw request.forbidden("refused");
            }
        }
    }

    private final Quota quota = new Quota();
    private final TestServer cluster = server(Set.of("ServiceAccount"));

    private TestServer server(Set<String> disabled) {
        return new TestServer(disabled, quota);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private static List<String> warnings(ApiResponse response) {
        return ((ApiResponse.Document) response).warnings();
    }

    @Test
    void showsPoliciesTheAddressAndPortsOfAService() {
        quota.seen.clear();
        ObjectNode created =
                cluster.post(
                        SERVICES,
                        "{\"metadata\":{\"name\":\"s\"},\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":80}]}}");
        ObjectNode seen = quota.seen.remove();
        assertThat(Json.text(seen, "spec", "clusterIP"))
                .startsWith("10.96.")
                .isEqualTo(Json.text(created, "spec", "clusterIP"));
        assertThat(seen.path("spec").path("ports")).isEqualTo(created.path("spec").path("ports"));
    }

    @Test
    void releasesTheReservationsOfARejectedOrFailedWrite() {
        var created = cluster.send(call("POST", MAPS, "{\"metadata\":{\"name\":\"a\"}}"));
        assertThat(warnings(created)).containsExactly("one more");
        assertThat(quota.used).hasValue(1);
        var rejected = "{\"metadata\":{\"name\":\"b\",\"labels\":{\"refuse\":\"yes\"}}}";
        assertThat(cluster.failure(call("POST", MAPS, rejected)).code()).isEqualTo(403);
        var existing = call("POST", MAPS, "{\"metadata\":{\"name\":\"a\"}}");
        assertThat(cluster.failure(existing).code()).isEqualTo(409);
        assertThat(quota.used).hasValue(1);
    }

    @Test
    void doesNotRepeatWarningsForUnchangedFields() {
        String body =
                """
                {"metadata":{"name":"w"},"spec":{"selector":{"matchLabels":{"a":"b"}},
                 "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[
                  {"name":"c","image":"x","env":[{"name":"A","value":"1"},{"name":"A","value":"2"}]}]}}}}
                """;
        assertThat(warnings(cluster.send(call("POST", DEPLOYMENTS, body)))).hasSize(1);
        var labelled =
                call("PATCH", DEPLOYMENTS + "/w", "{\"metadata\":{\"labels\":{\"x\":\"y\"}}}")
                        .typed("application/merge-patch+json");
        assertThat(warnings(cluster.send(labelled))).isEmpty();
        var scaled =
                call("PATCH", DEPLOYMENTS + "/w", "{\"spec\":{\"replicas\":2}}")
                        .typed("application/merge-patch+json");
        assertThat(warnings(cluster.send(scaled))).hasSize(1);
    }

    @Test
    void skipsDisabledPlugins() {
        var pod =
                "{\"metadata\":{\"name\":\"p\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"x\"}]}}";
        ObjectNode created = cluster.post("/api/v1/namespaces/default/pods", pod);
        assertThat(created.path("spec").has("serviceAccountName")).isFalse();
    }

    @Test
    void listsAllPluginsWhenAnUnknownOneIsDisabled() {
        assertThatThrownBy(() -> server(Set.of("Unicorn")))
                .hasMessageContaining("cannot disable unknown admission plugin Unicorn")
                .hasMessageContaining("NamespaceLifecycle");
    }

    @Test
    void generatedNamesDoNotLeakReservations() {
        var names = new ArrayList<String>();
        for (int i = 0; i < 20; i++) {
            ObjectNode created = cluster.post(MAPS, "{\"metadata\":{\"generateName\":\"g-\"}}");
            names.add(Json.text(created, "metadata", "name"));
        }
        assertThat(names).doesNotHaveDuplicates().allMatch(name -> name.matches("g-[a-z0-9]{5}"));
        assertThat(quota.used).hasValue(20);
    }

    @Test
    void aDryRunAllocatesNothingForAService() {
        int before = cluster.store.list("/registry/ranges/", null, 0, 0).entries().size();
        String body =
                "{\"metadata\":{\"name\":\"s\"},\"spec\":{\"type\":\"NodePort\",\"clusterIP\":\"10.96.0.1\",\"ports\":[{\"port\":80}]}}";
        ApiException taken = cluster.failure(call("POST", SERVICES + "?dryRun=All", body));
        assertThat(taken).hasMessageContaining("provided IP is already allocated");
        String free = body.replace("10.96.0.1", "10.96.0.77");
        ObjectNode rehearsed = cluster.post(SERVICES + "?dryRun=All", free);
        assertThat(Json.text(rehearsed, "spec", "clusterIP")).isEqualTo("10.96.0.77");
        assertThat(cluster.store.list("/registry/ranges/", null, 0, 0).entries()).hasSize(before);
    }
}
