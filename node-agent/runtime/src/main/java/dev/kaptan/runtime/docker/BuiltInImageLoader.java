package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.runtime.builtin.BuiltInImage;

import java.io.ByteArrayInputStream;

/** Loads Kaptan's built-in images into the engine. */
final class BuiltInImageLoader {

    private final DockerEngineClient engine;

    BuiltInImageLoader(DockerEngineClient engine) {
        this.engine = engine;
    }

    void load(BuiltInImage image) {
        byte[] archive = image.archive(architecture());
        engine.commands().loadImageCmd(new ByteArrayInputStream(archive)).exec();
    }

    private String architecture() {
        return GoArchitectures.architecture(engine.commands().infoCmd().exec().getArchitecture());
    }
}
