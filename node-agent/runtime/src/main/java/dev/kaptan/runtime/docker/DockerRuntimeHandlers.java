package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeHandler;
import dev.kaptan.runtime.http.EngineResponse;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Lists the runtimes configured in an engine, which RuntimeClasses use as handlers. */
final class DockerRuntimeHandlers {

    /** The key of a runtime's OCI {@code features} JSON, available since API 1.44. */
    private static final String FEATURES = "org.opencontainers.runtime-spec.features";

    private static final ObjectMapper JSON = new ObjectMapper();

    private DockerRuntimeHandlers() {}

    /**
     * Returns the raw {@code GET /info} response, because docker-java's model lacks the runtimes'
     * features.
     */
    static JsonNode info(DockerEngineClient engine) {
        EngineResponse engineResponse = engine.http().call("GET", "/info", null);
        DockerExceptionTranslator.check(Kind.OTHER, engineResponse);
        var info = engine.tree(engineResponse);
        engine.info().set(info);
        return info;
    }

    /**
     * Returns the handlers in a {@code GET /info} response. The default one comes first and has an
     * empty name.
     */
    static List<RuntimeHandler> of(JsonNode info) {
        var known = new TreeMap<String, Boolean>();
        info.path("Runtimes")
                .properties()
                .forEach(each ->
                        known.put(each.getKey(), supportsRecursiveReadOnly(each.getValue())));
        var handlers = new ArrayList<RuntimeHandler>();
        var usual = info.path("DefaultRuntime").asText();
        handlers.add(new RuntimeHandler("", known.getOrDefault(usual, false), false));
        known.forEach(
                (name, recursive) -> handlers.add(new RuntimeHandler(name, recursive, false)));
        return handlers;
    }

    private static boolean supportsRecursiveReadOnly(JsonNode runtime) {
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
