package dev.kaptan.api.engine.endpoints.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.extension.crd.VirtualKindFactory;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.cel.CelValidationRuleCompiler;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

class OpenApiCacheTest {

    private static final String SCHEMA = "{\"type\":\"object\"}";

    /** Counts how often the schema of a kind is turned into definitions. */
    private static final class CountingStrategy implements KindStrategy {
        private final KindStrategy real;
        private final AtomicInteger builds = new AtomicInteger();

        CountingStrategy(KindStrategy real) {
            this.real = real;
        }

        @Override
        public CustomResourceSchema customSchema() {
            return real.customSchema();
        }

        @Override
        public Map<String, ObjectNode> openApiDefinitions() {
            builds.incrementAndGet();
            return real.openApiDefinitions();
        }
    }

    private static Kind kind(String group, String name, String schema) {
        ObjectNode names =
                Json.object()
                        .put("kind", name)
                        .put("listKind", name + "List")
                        .put("plural", name.toLowerCase(Locale.ROOT) + "s");
        return VirtualKindFactory.of(
                group,
                "v1",
                names,
                true,
                (ObjectNode) Json.parse(schema),
                new CelValidationRuleCompiler());
    }

    private static byte[] bytes(Content content) throws IOException {
        var out = new ByteArrayOutputStream();
        content.writeTo(out);
        assertThat(content.length()).isEqualTo(out.size());
        return out.toByteArray();
    }

    @Test
    void buildsTheFragmentsOfAKindOnceForAllRequestsAndLaterDocuments() throws Exception {
        Kind plain = kind("example.com", "First", SCHEMA);
        var counting = new CountingStrategy(plain.strategy());
        Kind first = plain.with(counting);
        var cache = new OpenApiCache(new Kinds(List.of(first)));
        List<Callable<Object>> requests =
                List.of(cache::v2, cache::v2Protobuf, () -> cache.v3("apis/example.com/v1"));
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var response :
                    clients.invokeAll(
                            Stream.of(requests, requests, requests)
                                    .flatMap(List::stream)
                                    .toList())) {
                response.get();
            }
        }
        assertThat(counting.builds).as("once for each format").hasValue(3);
        assertThat(cache.v2()).isSameAs(cache.v2());

        var next = cache.with(new Kinds(List.of(first, kind("example.com", "Second", SCHEMA))));

        for (var document : List.of(next.v2(), next.v2Protobuf(), next.v3("apis/example.com/v1"))) {
            assertThat(new String(bytes(document.content()), ISO_8859_1))
                    .contains("com.example.v1.First", "com.example.v1.Second");
        }
        assertThat(counting.builds).hasValue(3);
    }

    @Test
    void theGzipFormAndTheHashMatchThePlainBytes() throws IOException {
        var cache =
                new OpenApiCache(
                        BuiltInKinds.kinds().plus(List.of(kind("example.com", "First", SCHEMA))));
        for (var document : List.of(cache.v2(), cache.v2Protobuf(), cache.v3("api/v1"))) {
            byte[] plain = bytes(document.content());
            var gzip =
                    new GZIPInputStream(
                            new ByteArrayInputStream(bytes(document.content().gzipped())));
            assertThat(Arrays.mismatch(gzip.readAllBytes(), plain)).isEqualTo(-1);
        }
        assertThat(cache.v2().hash())
                .isEqualTo(DocumentHashes.entityTag(bytes(cache.v2().content())));
    }

    @Test
    void theIndexBuildsNoDocument() {
        Kind plain = kind("example.com", "First", SCHEMA);
        var counting = new CountingStrategy(plain.strategy());
        var cache = new OpenApiCache(new Kinds(List.of(plain.with(counting))));

        String index = cache.v3Index().toString();

        assertThat(counting.builds).hasValue(0);
        assertThat(index).contains("?hash=" + cache.v3("apis/example.com/v1").hash());
    }

    @Test
    void theIndexChangesExactlyWithTheKinds() {
        var cache = new OpenApiCache(new Kinds(List.of(kind("example.com", "First", SCHEMA))));
        ObjectNode index = cache.v3Index();

        assertThat(indexAfter(cache, kind("example.com", "First", SCHEMA))).isEqualTo(index);
        assertThat(indexAfter(cache, kind("example.com", "Other", SCHEMA))).isNotEqualTo(index);
        assertThat(
                        indexAfter(
                                cache,
                                kind(
                                        "example.com",
                                        "First",
                                        "{\"type\":\"object\",\"description\":\"new\"}")))
                .isNotEqualTo(index);
    }

    private static ObjectNode indexAfter(OpenApiCache cache, Kind kind) {
        return cache.with(new Kinds(List.of(kind))).v3Index();
    }

    @Test
    void noValidCrdBreaksTheDocuments() throws IOException {
        String unusual =
                """
                {"type": "object", "externalDocs": {"url": "https://example.com/docs"},
                 "example": {"$ref": "no-definition"}}
                """;
        var kinds =
                List.of(
                        kind("example.com", "Unusual", unusual),
                        kind("core.api.k8s.io", "Pod", SCHEMA));
        var cache = new OpenApiCache(BuiltInKinds.kinds().plus(kinds));

        assertThat(
                        new String(bytes(cache.v2Protobuf().content()), ISO_8859_1)
                                .contains("example.com/docs"))
                .isTrue();
        assertThat(cache.v3("apis/example.com/v1").hash()).isNotEmpty();
        var definitions = Json.parseObject(bytes(cache.v2().content())).path("definitions");
        assertThat(definitions.path("io.k8s.api.core.v1.Pod").path("properties").has("spec"))
                .isTrue();
    }
}
