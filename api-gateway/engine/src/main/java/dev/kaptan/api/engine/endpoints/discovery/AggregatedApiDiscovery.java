package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The last known discovery and OpenAPI data of extension servers, for merging into the cluster-wide
 * documents. An unreachable server is shown as stale and delays no request.
 */
final class AggregatedApiDiscovery {

    private static final String SCHEMAS = "/openapi/v3/";

    private final List<AggregatedGroupVersion> versions;
    private final Map<String, OpenApiCache.HashedDocument> openApi = new HashMap<>();

    /**
     * Indexes the aggregated group versions.
     *
     * @param versions the group versions, highest priority first
     */
    AggregatedApiDiscovery(List<AggregatedGroupVersion> versions) {
        this.versions = versions;
        for (AggregatedGroupVersion version : versions) {
            byte[] document = version.openApi();
            if (document != null) {
                openApi.put(path(version), OpenApiCache.HashedDocument.of(document));
            }
        }
    }

    private static String path(AggregatedGroupVersion version) {
        return "apis/" + version.group() + "/" + version.version();
    }

    /** Returns whether this instance was built from the given list. */
    boolean isBuiltFrom(List<AggregatedGroupVersion> others) {
        return versions == others;
    }

    List<String> groups() {
        return versions.stream().map(AggregatedGroupVersion::group).distinct().toList();
    }

    List<String> versions(String group) {
        return versions.stream()
                .filter(each -> each.group().equals(group))
                .map(AggregatedGroupVersion::version)
                .toList();
    }

    /**
     * Fills in the APIGroupDiscoveryList entry for a group version.
     *
     * @return false if no extension server serves the group version
     */
    boolean describe(ObjectNode node, String group, String version) {
        return versions.stream()
                .filter(each -> each.group().equals(group) && each.version().equals(version))
                .findFirst()
                .map(known -> describe(node, known))
                .orElse(false);
    }

    private static boolean describe(ObjectNode node, AggregatedGroupVersion known) {
        ObjectNode list = known.resources();
        if (list != null) {
            Map<String, ObjectNode> resources = new HashMap<>();
            ArrayNode array = node.putArray("resources");
            for (ObjectNode each : Json.objectsAt(list, "resources")) {
                String name = Json.text(each, "name");
                int slash = name.indexOf('/');
                if (slash < 0) {
                    resources.put(name, resource(array.addObject(), known, each, name));
                } else {
                    subresource(resources.get(name.substring(0, slash)), known, each, name);
                }
            }
        }
        node.put("freshness", known.current() ? "Current" : "Stale");
        return true;
    }

    private static ObjectNode resource(
            ObjectNode node, AggregatedGroupVersion known, JsonNode resource, String name) {
        node.put("resource", name);
        responseKind(node, known, resource);
        node.put("scope", resource.path("namespaced").asBoolean(false) ? "Namespaced" : "Cluster");
        node.put("singularResource", Json.text(resource, "singularName"));
        for (String field : List.of("verbs", "shortNames", "categories")) {
            if (!resource.path(field).isEmpty()) {
                node.set(field, resource.path(field));
            }
        }
        return node;
    }

    private static void subresource(
            @Nullable ObjectNode owner,
            AggregatedGroupVersion known,
            JsonNode resource,
            String name) {
        if (owner != null) {
            ObjectNode node = owner.withArray("subresources").addObject();
            node.put("subresource", name.substring(name.indexOf('/') + 1));
            responseKind(node, known, resource);
            node.set("verbs", resource.path("verbs"));
        }
    }

    /**
     * Adds {@code responseKind}, whose group and version default to those of the APIResourceList.
     */
    private static void responseKind(
            ObjectNode node, AggregatedGroupVersion known, JsonNode resource) {
        String version = Json.text(resource, "version");
        node.putObject("responseKind")
                .put("group", version.isEmpty() ? known.group() : Json.text(resource, "group"))
                .put("version", version.isEmpty() ? known.version() : version)
                .put("kind", Json.text(resource, "kind"));
    }

    /**
     * Adds the aggregated group versions to the {@code /openapi/v3} index, omitting those that have
     * published no OpenAPI document.
     */
    void putInto(ObjectNode index) {
        ObjectNode paths = Json.ensureObject(index, "paths");
        versions.forEach(each -> paths.remove(path(each)));
        openApi.forEach((path, document) ->
                paths.putObject(path)
                        .put("serverRelativeURL", SCHEMAS + path + "?hash=" + document.hash()));
    }

    /**
     * Returns an extension server's OpenAPI document, or null if this server serves the path
     * itself.
     *
     * @throws ApiException NotFound if the extension server never provided a document
     */
    OpenApiCache.@Nullable HashedDocument openApi(String path) {
        OpenApiCache.HashedDocument document = openApi.get(path);
        boolean remote = versions.stream().anyMatch(each -> path.equals(path(each)));
        if (document == null && remote) {
            throw ApiException.unknownPath();
        }
        return document;
    }
}
