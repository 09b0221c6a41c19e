package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;
import java.util.TreeMap;

/** The ConfigMap by which extension servers know whose word on users they may trust. */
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

    /** The ConfigMap that is there with what holds now. Changes {@code existing}. */
    static ObjectNode withData(ObjectNode existing, ObjectNode wanted) {
        existing.set("data", wanted.path("data").deepCopy());
        return existing;
    }
}
