package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;

/** Imports Kaptan's built-in images into the engine, without using a registry. */
record BuiltInImageImporter(EngineDirectoryLayout files) {

    void load() {
        var present = ctr(new byte[0], "images", "list", "--quiet");
        if (!present.succeeded()) {
            throw EngineSetupErrors.unavailable(
                    "containerd cannot list its images: " + present.reason());
        }
        for (var image : BuiltInImage.values()) {
            if (!present.lines().contains(image.reference())) {
                load(image);
            }
        }
    }

    private void load(BuiltInImage image) {
        var loaded = ctr(image.archive(architecture()), "images", "import", "-");
        if (!loaded.succeeded()) {
            throw EngineSetupErrors.unavailable(
                    "containerd cannot import the image %s: %s"
                            .formatted(image.reference(), loaded.reason()));
        }
    }

    private ProcessResult ctr(byte[] input, String... arguments) {
        return Program.of(files.ctrCommand(arguments))
                .environment(EngineDirectoryLayout.CTR_VARIABLES)
                .input(input)
                .run();
    }

    /** Returns the Go name of the host's architecture. */
    private static String architecture() {
        var name = System.getProperty("os.arch");
        return name.equals("aarch64") ? "arm64" : name;
    }
}
