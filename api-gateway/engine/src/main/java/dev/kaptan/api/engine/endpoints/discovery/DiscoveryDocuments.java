package dev.kaptan.api.engine.endpoints.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.kind.Subresource;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the <a href="https://kubernetes.io/docs/concepts/overview/kubernetes-api/">discovery</a>
 * documents for a set of kinds.
 */
final class DiscoveryDocuments {

    private static final int STORAGE_HASH_BYTES = 8;

    private final Kinds kinds;
    private final AggregatedApiDiscovery remote;

    DiscoveryDocuments(Kinds kinds, AggregatedApiDiscovery remote) {
        this.kinds = kinds;
        this.remote = remote;
    }

    /** Returns the document for {@code /api}. */
    ObjectNode coreVersions(String serverAddress) {
        ObjectNode versions = Json.object();
        versions.put("kind", "APIVersions");
        putStrings(versions, "versions", kinds.versions(""));
        versions.putArray("serverAddressByClientCIDRs")
                .addObject()
                .put("clientCIDR", "0.0.0.0/0")
                .put("serverAddress", serverAddress);
        return versions;
    }

    /** Returns the document for {@code /apis}. */
    ObjectNode groups() {
        ObjectNode list = Json.object();
        list.put("kind", "APIGroupList").put("apiVersion", "v1");
        ArrayNode groups = list.putArray("groups");
        namedGroups().forEach(name -> groups.add(describe(Json.object(), name)));
        return list;
    }

    List<String> namedGroups() {
        return Stream.concat(kinds.groups().stream(), remote.groups().stream())
                .filter(group -> !group.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the group's versions, preferred version first. */
    private List<String> versions(String group) {
        return Stream.concat(kinds.versions(group).stream(), remote.versions(group).stream())
                .distinct()
                .toList();
    }

    /** Returns the document for {@code /apis/<group>}. */
    ObjectNode group(String name) {
        return describe(Json.object().put("kind", "APIGroup").put("apiVersion", "v1"), name);
    }

    private ObjectNode describe(ObjectNode group, String name) {
        group.put("name", name);
        ArrayNode versions = group.putArray("versions");
        versions(name).forEach(version -> version(versions.addObject(), name, version));
        version(group.putObject("preferredVersion"), name, versions(name).getFirst());
        return group;
    }

    private static void version(ObjectNode node, String group, String version) {
        node.put("groupVersion", group + "/" + version).put("version", version);
    }

    /** Returns the document for {@code /api/v1} or {@code /apis/<group>/<version>}. */
    ObjectNode resources(String group, String version) {
        ObjectNode list = Json.object();
        list.put("kind", "APIResourceList").put("apiVersion", "v1");
        list.put("groupVersion", group.isEmpty() ? version : group + "/" + version);
        ArrayNode resources = list.putArray("resources");
        for (Kind kind : kinds.resources(group, version)) {
            resource(resources.addObject(), kind);
            kind.subresources().forEach(sub -> subresource(resources.addObject(), kind, sub));
        }
        return list;
    }

    private static void resource(ObjectNode node, Kind kind) {
        node.put("name", kind.plural())
                .put("singularName", kind.singular())
                .put("namespaced", kind.namespaced())
                .put("kind", kind.kind());
        putStrings(node, "verbs", kind.verbs());
        putStringsIfAny(node, "shortNames", kind.shortNames());
        putStringsIfAny(node, "categories", kind.categories());
        if (!kind.storagePath().isEmpty()) {
            node.put("storageVersionHash", storageVersionHash(kind));
        }
    }

    /**
     * Returns the hash that storage migrators use to detect a change of the stored group, version
     * or kind.
     */
    private static String storageVersionHash(Kind kind) {
        StorageConversion stored = kind.strategy().storageConversion();
        String group = stored == null ? kind.group() : stored.group();
        String version = stored == null ? kind.version() : stored.version();
        byte[] hash =
                DocumentHashes.of(
                        "SHA-256", (group + "/" + version + "/" + kind.kind()).getBytes(UTF_8));
        return Base64.getEncoder().encodeToString(Arrays.copyOf(hash, STORAGE_HASH_BYTES));
    }

    private static void subresource(ObjectNode node, Kind kind, Subresource sub) {
        node.put("name", kind.plural() + "/" + sub.name())
                .put("singularName", "")
                .put("namespaced", kind.namespaced());
        if (!sub.version().isEmpty() && !sub.group().equals(kind.group())) {
            node.put("group", sub.group()).put("version", sub.version());
        }
        node.put("kind", sub.kind());
        putStrings(node, "verbs", sub.verbs());
    }

    /** Returns the aggregated discovery document for {@code /api} or {@code /apis}. */
    ObjectNode aggregated(String version, List<String> groups) {
        ObjectNode list = Json.object();
        list.put("kind", "APIGroupDiscoveryList")
                .put("apiVersion", "apidiscovery.k8s.io/" + version);
        list.putObject("metadata");
        ArrayNode items = list.putArray("items");
        for (String group : groups) {
            ObjectNode item = items.addObject();
            item.putObject("metadata").put("name", group).putNull("creationTimestamp");
            ArrayNode versions = item.putArray("versions");
            versions(group).forEach(v -> aggregatedVersion(versions.addObject(), group, v));
        }
        return list;
    }

    private void aggregatedVersion(ObjectNode node, String group, String version) {
        node.put("version", version);
        if (remote.describe(node, group, version)) {
            return;
        }
        ArrayNode resources = node.putArray("resources");
        kinds.resources(group, version)
                .forEach(kind -> aggregatedResource(resources.addObject(), kind));
        node.put("freshness", "Current");
    }

    private static void aggregatedResource(ObjectNode node, Kind kind) {
        node.put("resource", kind.plural());
        responseKind(node, kind.group(), kind.version(), kind.kind());
        node.put("scope", kind.namespaced() ? "Namespaced" : "Cluster");
        node.put("singularResource", kind.singular());
        putStrings(node, "verbs", kind.verbs());
        putStringsIfAny(node, "shortNames", kind.shortNames());
        putStringsIfAny(node, "categories", kind.categories());
        if (kind.subresources().isEmpty()) {
            return;
        }
        ArrayNode subresources = node.putArray("subresources");
        for (Subresource sub : kind.subresources()) {
            ObjectNode entry = subresources.addObject().put("subresource", sub.name());
            boolean own = sub.version().isEmpty();
            responseKind(
                    entry,
                    own ? kind.group() : sub.group(),
                    own ? kind.version() : sub.version(),
                    sub.kind());
            putStrings(entry, "verbs", sub.verbs());
        }
    }

    private static void responseKind(ObjectNode node, String group, String version, String kind) {
        node.putObject("responseKind")
                .put("group", group)
                .put("version", version)
                .put("kind", kind);
    }

    private static void putStringsIfAny(ObjectNode node, String field, List<String> texts) {
        if (!texts.isEmpty()) {
            putStrings(node, field, texts);
        }
    }

    private static void putStrings(ObjectNode node, String field, List<String> texts) {
        ArrayNode array = node.putArray(field);
        texts.forEach(array::add);
    }
}
