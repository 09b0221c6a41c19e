package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.adapter.GoNames;
import dev.kaptan.runtime.builtin.BuiltInImage;

import java.io.ByteArrayInputStream;

/** Puts the images that Kaptan brings into the engine. */
final class ImageLoader {

    private final Engine engine;

    ImageLoader(Engine engine) {
        this.engine = engine;
    }

    void load(BuiltInImage image) {
        byte[] archive = image.archive(architecture());
        engine.commands().loadImageCmd(new ByteArrayInputStream(archive)).exec();
    }

    private String architecture() {
        return GoNames.architecture(engine.commands().infoCmd().exec().getArchitecture());
    }
}
