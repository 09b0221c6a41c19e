package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.json.Yaml;

import tools.jackson.databind.node.ObjectNode;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads the class path resources that define every cluster's default objects. */
final class BootstrapManifestLoader {

    private BootstrapManifestLoader() {}

    static ObjectNode read(String name) {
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
