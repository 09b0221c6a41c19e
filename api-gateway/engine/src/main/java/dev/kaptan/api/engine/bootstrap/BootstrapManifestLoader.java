package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;

import tools.jackson.databind.node.ObjectNode;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the class path resources that define every cluster's default objects. */
final class BootstrapManifestLoader {

    /** Each resource as JSON, which further servers of this JVM parse much faster than YAML. */
    private static final Map<String, byte[]> JSON = new ConcurrentHashMap<>();

    private BootstrapManifestLoader() {}

    /** Returns a new tree, which the caller may change. */
    static ObjectNode read(String name) {
        return Json.parseObject(JSON.computeIfAbsent(name, key -> Json.bytes(readYaml(key))));
    }

    private static ObjectNode readYaml(String name) {
        try (var in = BootstrapManifestLoader.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new FileNotFoundException(name + " is missing from the class path");
            }
            return Yaml.parseObject(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
