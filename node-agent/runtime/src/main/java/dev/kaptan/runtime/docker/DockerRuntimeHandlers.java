package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeHandler;
import dev.kaptan.runtime.http.EngineResponse;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;


import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The runtimes that an engine is configured with, which RuntimeClasses name. */
final class DockerRuntimeHandlers {

    /** What a runtime says of itself since API 1.44: JSON text of the OCI's {@code features}. */
    private static final String FEATURES = "org.opencontainers.runtime-spec.features";

    private static final ObjectMapper JSON = new ObjectMapper();

    private DockerRuntimeHandlers() {}

    /** The engine's {@code GET /info}, of which docker-java's model lacks these things. */
    static JsonNode info(DockerEngineClient engine) {
        EngineResponse reply = engine.http().call("GET", "/info", null);
        DockerExceptionTranslator.check(Kind.OTHER, reply);
        return engine.tree(reply);
    }

    /** The default runtime comes first, without a name. */
    static List<RuntimeHandler> of(JsonNode info) {
        var known = new TreeMap<String, Boolean>();
        info.path("Runtimes")
                .properties()
                .forEach(each -> known.put(each.getKey(), mountsRecursively(each.getValue())));
        var handlers = new ArrayList<RuntimeHandler>();
        var usual = info.path("DefaultRuntime").asText();
        handlers.add(new RuntimeHandler("", known.getOrDefault(usual, false)));
        known.forEach((name, recursive) -> handlers.add(new RuntimeHandler(name, recursive)));
        return handlers;
    }

    private static boolean mountsRecursively(JsonNode runtime) {
        try {
            var features = JSON.readTree(runtime.path("status").path(FEATURES).asText("{}"));
            for (var option : features.path("mountOptions")) {
                if (option.asText().equals("rro")) {
                    return true;
                }
            }
            return false;
        } catch (JsonProcessingException unreadable) {
            return false;
        }
    }
}
