package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the ConfigMap that tells extension servers which front proxies to trust for user
 * identities.
 */
final class ExtensionAuthConfigMap {

    private static final String NAME = "extension-apiserver-authentication";

    private ExtensionAuthConfigMap() {}

    static ObjectNode configMap(Map<String, String> data) {
        ObjectNode map = Json.object();
        map.put("apiVersion", "v1").put("kind", "ConfigMap");
        map.putObject("metadata").put("name", NAME).put("namespace", "kube-system");
        ObjectNode entries = map.putObject("data");
        new TreeMap<>(data).forEach(entries::put);
        return map;
    }

    /** Updates {@code existing} in place with the current data and returns it. */
    static ObjectNode withData(ObjectNode existing, ObjectNode desired) {
        existing.set("data", desired.path("data").deepCopy());
        return existing;
    }
}
