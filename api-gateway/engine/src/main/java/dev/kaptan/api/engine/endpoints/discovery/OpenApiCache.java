package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.openapi.OpenApiDocumentBuilder;
import dev.kaptan.api.model.openapi.OpenApiFragment;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Caches the OpenAPI documents of one set of kinds. Each is built on first request, reusing the
 * fragments of unchanged kinds from earlier documents (ADR 45).
 */
final class OpenApiCache {

    /** A document and its hash, which is upper-case hex SHA-512 as in upstream. */
    record HashedDocument(Content content, String hash) {
        static HashedDocument of(byte[] bytes) {
            return new HashedDocument(Content.of(bytes), DocumentHashes.entityTag(bytes));
        }
    }

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    /** Builds the documents of all kinds on their own thread, so that the others never wait. */
    private static final Executor V2_BUILDER = builder("openapi-v2");

    private static final Executor V3_BUILDER = builder("openapi-v3");

    /** Kaptan's version, which stands for the built-in definitions; null outside a jar. */
    private static final String RELEASE =
            String.valueOf(OpenApiCache.class.getPackage().getImplementationVersion());

    private final OpenApiDocumentBuilder documents;
    private final Set<String> v3Paths;
    private final Map<String, String> v3Hashes = new ConcurrentHashMap<>();
    private final Map<String, Future<HashedDocument>> built = new ConcurrentHashMap<>();

    /**
     * The compressed fragments by kind and {@link OpenApiFragment.KindFragment#key}. Only the
     * constructor fills the outer map.
     */
    private final IdentityHashMap<Kind, Map<String, DeflatedFragment>> fragments =
            new IdentityHashMap<>();

    OpenApiCache(Kinds kinds) {
        this(kinds, new IdentityHashMap<>());
    }

    private OpenApiCache(
            Kinds kinds, IdentityHashMap<Kind, Map<String, DeflatedFragment>> earlier) {
        documents = new OpenApiDocumentBuilder(kinds, kinds.release().gitVersion());
        v3Paths = new LinkedHashSet<>(documents.v3Paths());
        kinds.all()
                .forEach(kind ->
                        fragments.put(kind, earlier.getOrDefault(kind, new ConcurrentHashMap<>())));
    }

    /**
     * Returns a single-thread executor, so that only one parsed fragment is in memory at a time. It
     * uses a platform thread, because a busy virtual thread would block other requests.
     */
    private static Executor builder(String name) {
        return new ThreadPoolExecutor(
                0,
                1,
                IDLE_TIMEOUT.toSeconds(),
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name(name).factory());
    }

    /**
     * Returns a cache for a new set of kinds that reuses the unchanged fragments and v3 documents.
     */
    OpenApiCache with(Kinds others) {
        var next = new OpenApiCache(others, fragments);
        for (String path : v3Paths) {
            if (v3Hashes.containsKey(path) && next.documents.hasSameV3(path, documents)) {
                next.v3Hashes.put(path, v3Hash(path));
                var document = built.get(path);
                if (document != null) {
                    next.built.put(path, document);
                }
            }
        }
        return next;
    }

    HashedDocument v2() {
        return encoded("v2", V2_BUILDER, documents::v2);
    }

    HashedDocument v2Protobuf() {
        return encoded("v2 protobuf", V2_BUILDER, documents::v2Protobuf);
    }

    /**
     * Returns the OpenAPI v3 document of a group version.
     *
     * @throws ApiException NotFound if the path does not exist
     */
    HashedDocument v3(String path) {
        requireServed(path);
        return new HashedDocument(
                encoded(path, V3_BUILDER, () -> documents.v3(path)).content(), v3Hash(path));
    }

    /** Returns the document for code generators that has all kinds. */
    HashedDocument forGenerators() {
        return encoded("generators", V2_BUILDER, () -> documents.forGenerators(null));
    }

    /** Like {@link #v3}, for code generators. */
    HashedDocument forGenerators(String path) {
        requireServed(path);
        return encoded("generators " + path, V3_BUILDER, () -> documents.forGenerators(path));
    }

    private void requireServed(String path) {
        if (!v3Paths.contains(path)) {
            throw ApiException.unknownPath();
        }
    }

    /** Hashes what a document is built from, so that the index need not build all documents. */
    private String v3Hash(String path) {
        return v3Hashes.computeIfAbsent(
                path,
                absent -> {
                    var digest = DocumentHashes.entityTagDigest();
                    digest.update(RELEASE.getBytes(StandardCharsets.UTF_8));
                    documents.digestV3(path, digest);
                    return DocumentHashes.entityTag(digest);
                });
    }

    /** Returns the {@code /openapi/v3} index: the URL of each document, including its hash. */
    ObjectNode v3Index() {
        ObjectNode index = Json.object();
        ObjectNode paths = index.putObject("paths");
        for (String path : v3Paths) {
            paths.putObject(path)
                    .put("serverRelativeURL", "/openapi/v3/" + path + "?hash=" + v3Hash(path));
        }
        return index;
    }

    private HashedDocument encoded(
            String name, Executor builder, Supplier<List<OpenApiFragment>> document) {
        Future<HashedDocument> pending =
                built.computeIfAbsent(
                        name,
                        absent ->
                                CompletableFuture.supplyAsync(
                                        () -> build(document.get()), builder));
        try {
            return pending.get();
        } catch (ExecutionException failed) {
            built.remove(name, pending);
            throw ApiException.internalError(Objects.requireNonNullElse(failed.getCause(), failed));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.timeout("the OpenAPI document is still being built", 1);
        }
    }

    private HashedDocument build(List<OpenApiFragment> document) {
        var whole = new CompressedDocument(document.stream().map(this::deflated).toList());
        return new HashedDocument(whole, whole.hash());
    }

    private DeflatedFragment deflated(OpenApiFragment fragment) {
        return switch (fragment) {
            case OpenApiFragment.SharedFragment(var bytes) -> DeflatedFragment.of(bytes.get());
            case OpenApiFragment.KindFragment(Kind kind, String key, var bytes) ->
                    Objects.requireNonNull(fragments.get(kind))
                            .computeIfAbsent(key, absent -> DeflatedFragment.of(bytes.get()));
        };
    }
}
