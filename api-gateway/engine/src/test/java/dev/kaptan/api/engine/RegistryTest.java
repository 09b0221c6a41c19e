package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.kind.StorageConversion;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Objects;

/** Adds, changes and removes a kind while the server is running. */
class RegistryTest {

    private static final String V1 = "/apis/example.com/v1/namespaces/default/widgets";
    private static final String V2 = "/apis/example.com/v2/namespaces/default/widgets";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String WIDGET = "{\"metadata\":{\"name\":\"w\"},\"data\":{\"a\":\"1\"}}";

    private final TestServer cluster = new TestServer();
    private final ResourceRegistry registry = ((ApiServerEngine) cluster.server).registry();

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Stored as version v1, served as v2, where {@code data.a} is called {@code data.b}. */
    private record RenamedField() implements StorageConversion, KindStrategy {
        @Override
        public String group() {
            return "example.com";
        }

        @Override
        public String version() {
            return "v1";
        }

        @Override
        public ObjectNode fromStored(ObjectNode stored) {
            return renamed(stored, "v2", "a", "b");
        }

        @Override
        public ObjectNode toStored(ObjectNode served) {
            return renamed(served, "v1", "b", "a");
        }

        private static ObjectNode renamed(
                ObjectNode object, String version, String from, String to) {
            ObjectNode other = object.deepCopy().put("apiVersion", "example.com/" + version);
            if (other.get("data") instanceof ObjectNode data && data.has(from)) {
                data.set(to, data.remove(from));
            }
            return other;
        }

        @Override
        public @Nullable StorageConversion storageConversion() {
            return this;
        }
    }

    private static Kind widget(String version, KindStrategy strategy) {
        Kind like = Objects.requireNonNull(BuiltInKinds.kinds().byKind("", "v1", "ConfigMap"));
        return new Kind(
                "example.com",
                version,
                "Widget",
                "widgets",
                "widget",
                List.of("wg"),
                List.of(),
                true,
                "WidgetList",
                like.verbs(),
                "example.com/widgets",
                false,
                List.of(),
                like.columns(),
                like.selectableFields(),
                like.schema(),
                like.definition(),
                strategy);
    }

    private void serve(Kind... widgets) {
        registry.change(kinds -> withoutWidgets(kinds).plus(List.of(widgets)));
    }

    private static Kinds withoutWidgets(Kinds kinds) {
        return kinds.without(kind -> kind.group().equals("example.com"));
    }

    private int codeOf(String path) {
        return cluster.failure(call("GET", path, "")).code();
    }

    @Test
    void servesAKindFromTheNextRequestOn() {
        assertThat(codeOf(V1)).isEqualTo(404);
        serve(widget("v1", KindStrategy.PLAIN));
        cluster.post(V1, WIDGET);
        assertThat(cluster.get(V1).path("items")).hasSize(1);
        assertThat(cluster.get("/apis/example.com/v1").path("resources").path(0).path("name"))
                .hasToString("\"widgets\"");
        assertThat(cluster.get("/openapi/v3").path("paths").has("apis/example.com/v1")).isTrue();
        assertThat(cluster.get("/openapi/v2").path("paths").has("/apis/example.com/v1/widgets"))
                .isTrue();
    }

    @Test
    void stopsServingARemovedKind() throws Exception {
        serve(widget("v1", KindStrategy.PLAIN));
        try (var widgets = new BackgroundWatch(cluster, V1 + "?watch=1", "application/json")) {
            cluster.post(V1, WIDGET);
            widgets.expect("ADDED", "w");
            serve();
            widgets.awaitEnd();
        }
        assertThat(List.of(codeOf(V1), codeOf(V1 + "/w"), codeOf("/apis/example.com")))
                .containsOnly(404);
        assertThat(cluster.get("/apis").path("groups").toString()).doesNotContain("example.com");
        assertThat(cluster.get("/openapi/v3").path("paths").has("apis/example.com/v1")).isFalse();
    }

    @Test
    void doesNotAffectWatchesOfOtherKinds() throws Exception {
        try (var maps = new BackgroundWatch(cluster, MAPS + "?watch=1", "application/json")) {
            cluster.post(MAPS, "{\"metadata\":{\"name\":\"before\"}}");
            maps.expect("ADDED", "before");
            serve(widget("v1", KindStrategy.PLAIN));
            serve();
            cluster.post(MAPS, "{\"metadata\":{\"name\":\"after\"}}");
            maps.expect("ADDED", "after");
        }
    }

    @Test
    void servesOneStoredObjectInEveryVersion() throws Exception {
        serve(widget("v1", KindStrategy.PLAIN), widget("v2", new RenamedField()));
        try (var watch = new BackgroundWatch(cluster, V2 + "?watch=1", "application/json")) {
            cluster.post(V1, WIDGET);
            ObjectNode event = watch.next();
            assertThat(Json.text(event, "object", "apiVersion")).isEqualTo("example.com/v2");
            assertThat(Json.text(event, "object", "data", "b")).isEqualTo("1");
        }
        cluster.merge(V2 + "/w", "{\"data\":{\"b\":\"2\"}}");
        assertThat(Json.text(cluster.get(V1 + "/w"), "data", "a")).isEqualTo("2");
        ObjectNode listed = Json.objectsAt(cluster.get(V2), "items").getFirst();
        assertThat(Json.text(listed, "data", "b")).isEqualTo("2");
        assertThat(cluster.store.list("/registry/example.com/widgets/", null, 0, 0).entries())
                .hasSize(1);
    }

    @Test
    void keepsThePreviousKindsWhenAChangeIsInvalid() {
        assertThatThrownBy(() ->
                        serve(widget("v1", KindStrategy.PLAIN), widget("v1", KindStrategy.PLAIN)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(codeOf(V1)).isEqualTo(404);
        assertThat(cluster.get(MAPS).path("kind").asString()).isEqualTo("ConfigMapList");
    }
}
