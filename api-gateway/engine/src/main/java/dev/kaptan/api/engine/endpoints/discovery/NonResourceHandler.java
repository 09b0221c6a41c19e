package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Serves non-resource paths: discovery, OpenAPI, version and health. */
public final class NonResourceHandler {

    private static final List<String> FIXED_PATHS =
            List.of(
                    "/healthz",
                    "/livez",
                    "/metrics",
                    "/openapi/v2",
                    "/openapi/v3",
                    "/readyz",
                    "/version");

    /**
     * The protobuf media types of the Swagger document: the current name and the one that kubectl
     * requests.
     */
    private static final List<String> PROTOBUF_FORMS =
            List.of(
                    "application/com.github.proto-openapi.spec.v2.v1.0+protobuf",
                    "application/com.github.proto-openapi.spec.v2@v1.0+protobuf");

    private static final Map<String, String> PUBLIC = Map.of("Cache-Control", "public");

    /** Allows caching for one year, the maximum in RFC 2616. */
    private static final Map<String, String> IMMUTABLE =
            Map.of("Cache-Control", "public, immutable, max-age=31536000");

    /** The discovery and OpenAPI documents for one set of kinds. */
    private record ApiDocuments(
            Kinds kinds,
            AggregatedApiDiscovery remote,
            DiscoveryDocuments discovery,
            OpenApiCache openApi,
            Map<String, OpenApiCache.HashedDocument> merged) {

        ApiDocuments(Kinds kinds, AggregatedApiDiscovery remote, OpenApiCache openApi) {
            this(
                    kinds,
                    remote,
                    new DiscoveryDocuments(kinds, remote),
                    openApi,
                    new ConcurrentHashMap<>());
        }

        static ApiDocuments of(Kinds kinds) {
            return new ApiDocuments(
                    kinds, new AggregatedApiDiscovery(List.of()), new OpenApiCache(kinds));
        }

        boolean isOf(Kinds served, List<AggregatedGroupVersion> versions) {
            return kinds == served && remote.isBuiltFrom(versions);
        }

        ApiDocuments with(Kinds served, List<AggregatedGroupVersion> versions) {
            return new ApiDocuments(
                    served,
                    remote.isBuiltFrom(versions) ? remote : new AggregatedApiDiscovery(versions),
                    kinds == served ? openApi : openApi.with(served));
        }

        /**
         * Returns the cached {@code /openapi/v3} index. Does not use {@code computeIfAbsent}, whose
         * lock would block discovery while the OpenAPI documents are built.
         */
        OpenApiCache.HashedDocument v3Index() {
            var known = merged.get("openapi/v3");
            if (known == null) {
                ObjectNode index = openApi.v3Index();
                remote.putInto(index);
                known = OpenApiCache.HashedDocument.of(Json.bytes(index));
                merged.put("openapi/v3", known);
            }
            return known;
        }

        OpenApiCache.HashedDocument v3(String path) {
            OpenApiCache.HashedDocument known = remote.openApi(path);
            return known == null ? openApi.v3(path) : known;
        }

        /**
         * Returns the aggregated discovery document for {@code /api} or {@code /apis}, encoded
         * once.
         */
        ApiResponse aggregated(List<String> groups) {
            var document =
                    merged.computeIfAbsent(
                            groups.toString(),
                            key ->
                                    OpenApiCache.HashedDocument.of(
                                            Json.bytes(
                                                    discovery.aggregated(
                                                            AggregatedDiscoveryFormat.VERSION,
                                                            groups))));
            return encoded(document, AggregatedDiscoveryFormat.CONTENT_TYPE, PUBLIC);
        }
    }

    private final Supplier<Kinds> kinds;
    private final Supplier<List<AggregatedGroupVersion>> remote;
    private final HealthEndpoints health;
    private final DebugEndpoints debug;
    private final String serverAddress;
    private ApiDocuments apiDocuments;

    /**
     * Creates the handler.
     *
     * @param kinds supplies the currently served kinds
     * @param remote supplies the aggregated group versions; the same list until they change
     * @param serverAddress the host and port that {@code /api} advertises
     */
    public NonResourceHandler(
            Supplier<Kinds> kinds,
            Supplier<List<AggregatedGroupVersion>> remote,
            HealthCheckRunner checks,
            DebugEndpoints debug,
            String serverAddress) {
        this.debug = debug;
        this.kinds = kinds;
        this.remote = remote;
        this.health = new HealthEndpoints(checks);
        this.serverAddress = serverAddress;
        this.apiDocuments = ApiDocuments.of(kinds.get());
    }

    /**
     * Returns the documents for the currently served kinds. Synchronized, so that concurrent
     * requests share one cache and each document is built once.
     */
    private synchronized ApiDocuments currentDocuments() {
        ApiDocuments known = apiDocuments;
        Kinds served = kinds.get();
        List<AggregatedGroupVersion> versions = remote.get();
        if (!known.isOf(served, versions)) {
            known = known.with(served, versions);
            apiDocuments = known;
        }
        return known;
    }

    /**
     * Serves a request for a non-resource path.
     *
     * @throws ApiException NotFound if the path does not exist
     */
    public ApiResponse serve(ApiRequest request) {
        ApiResponse response = get(request); // A missing path precedes a wrong method.
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            throw ApiException.methodNotAllowed();
        }
        return response;
    }

    private ApiResponse get(ApiRequest request) {
        List<String> parts =
                Arrays.stream(request.info().path().split("/")).filter(p -> !p.isEmpty()).toList();
        return switch (parts.isEmpty() ? "" : parts.getFirst()) {
            case "" -> json(paths(currentDocuments()));
            case "version" -> only(parts, 1, json(ServerVersion.toJson(kinds.get().release())));
            case "api" -> core(currentDocuments(), request, parts);
            case "apis" -> named(currentDocuments(), request, parts);
            case "openapi" -> openApi(currentDocuments(), request, parts);
            case "metrics" -> {
                if (!parts.equals(List.of("metrics", "slis"))) {
                    throw ApiException.unknownPath();
                }
                yield health.serviceLevelIndicators();
            }
            case "statusz", "flagz" -> debug.serve(request.info().path(), request.accept());
            case "healthz", "livez", "readyz" ->
                    health.serve(
                            parts.getFirst(),
                            String.join("/", parts.subList(1, parts.size())),
                            request.query());
            default -> throw ApiException.unknownPath();
        };
    }

    private static ApiResponse only(List<String> parts, int length, ApiResponse response) {
        if (parts.size() != length) {
            throw ApiException.unknownPath();
        }
        return response;
    }

    private ApiResponse core(ApiDocuments apiDocuments, ApiRequest request, List<String> parts) {
        DiscoveryDocuments discovery = apiDocuments.discovery();
        if (parts.size() == 1) {
            return AggregatedDiscoveryFormat.isAccepted(request.accept())
                    ? apiDocuments.aggregated(List.of(""))
                    : json(discovery.coreVersions(serverAddress));
        }
        requireVersion(apiDocuments.kinds(), "", parts.get(1), parts.size() == 2);
        return json(discovery.resources("", parts.get(1)));
    }

    private static ApiResponse named(
            ApiDocuments apiDocuments, ApiRequest request, List<String> parts) {
        DiscoveryDocuments discovery = apiDocuments.discovery();
        if (parts.size() == 1) {
            return AggregatedDiscoveryFormat.isAccepted(request.accept())
                    ? apiDocuments.aggregated(discovery.namedGroups())
                    : json(discovery.groups());
        }
        String group = parts.get(1);
        if (!discovery.namedGroups().contains(group)) {
            throw ApiException.unknownPath();
        }
        if (parts.size() == 2) {
            return json(discovery.group(group));
        }
        requireVersion(apiDocuments.kinds(), group, parts.get(2), parts.size() == 3);
        return json(discovery.resources(group, parts.get(2)));
    }

    private static void requireVersion(
            Kinds kinds, String group, String version, boolean wholePath) {
        if (!wholePath || !kinds.versions(group).contains(version)) {
            throw ApiException.unknownPath();
        }
    }

    private static ApiResponse openApi(
            ApiDocuments apiDocuments, ApiRequest request, List<String> parts) {
        OpenApiCache openApi = apiDocuments.openApi();
        if (parts.size() == 2 && parts.get(1).equals("v2")) {
            return PROTOBUF_FORMS.stream().anyMatch(request.accept()::contains)
                    ? encoded(openApi.v2Protobuf(), PROTOBUF_FORMS.getFirst(), Map.of())
                    : encoded(openApi.v2(), "application/json", Map.of());
        }
        if (parts.size() < 2 || !List.of("v3", "generators").contains(parts.get(1))) {
            throw ApiException.unknownPath();
        }
        String path = String.join("/", parts.subList(2, parts.size()));
        if (parts.get(1).equals("generators")) {
            var document = path.isEmpty() ? openApi.forGenerators() : openApi.forGenerators(path);
            return encoded(document, "application/json", Map.of());
        }
        return path.isEmpty()
                ? encoded(apiDocuments.v3Index(), "application/json", Map.of())
                : v3(apiDocuments.v3(path), path, request.query().first("hash"));
    }

    /**
     * Serves an OpenAPI v3 document. A request with the current hash gets an immutable response,
     * and one with a stale hash is redirected.
     */
    private static ApiResponse v3(OpenApiCache.HashedDocument document, String path, String hash) {
        if (hash.isEmpty() || hash.equals(document.hash())) {
            return encoded(document, "application/json", hash.isEmpty() ? Map.of() : IMMUTABLE);
        }
        return new Document(
                301,
                "text/plain",
                Content.of(new byte[0]),
                List.of(),
                Map.of("Location", "/openapi/v3/" + path + "?hash=" + document.hash()));
    }

    private static ApiResponse encoded(
            OpenApiCache.HashedDocument document, String contentType, Map<String, String> caching) {
        var headers = new HashMap<>(caching);
        headers.put("ETag", "\"" + document.hash() + "\"");
        headers.put("Vary", "Accept");
        return new Document(200, contentType, document.content(), List.of(), headers);
    }

    private static Document json(ObjectNode tree) {
        return ResponseEncoder.tree(200, tree, OutputFormat.JSON, List.of());
    }

    private ObjectNode paths(ApiDocuments apiDocuments) {
        Kinds kinds = apiDocuments.kinds();
        var paths = new ArrayList<>(List.of("/api", "/apis"));
        for (String group : kinds.groups()) {
            String base = group.isEmpty() ? "/api" : "/apis/" + group;
            if (!group.isEmpty()) {
                paths.add(base);
            }
            kinds.versions(group).forEach(version -> paths.add(base + "/" + version));
        }
        for (String group : apiDocuments.remote().groups()) {
            paths.add("/apis/" + group);
            apiDocuments
                    .remote()
                    .versions(group)
                    .forEach(version -> paths.add("/apis/" + group + "/" + version));
        }
        paths.addAll(FIXED_PATHS);
        paths.addAll(debug.paths());
        ObjectNode document = Json.object();
        ArrayNode array = document.putArray("paths");
        paths.stream().distinct().sorted().forEach(array::add);
        return document;
    }
}
