package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.adapter.ProcessResult;
import dev.kaptan.runtime.builtin.BuiltInImage;

import java.util.List;
import java.util.Map;

/** Puts the images that Kaptan brings into the engine: it never asks a registry for them. */
record BuiltInImageImporter(EngineBinaries programs, EngineDirectoryLayout files) {

    void load() {
        var present = ctr(new byte[0], "images", "list", "--quiet");
        if (!present.succeeded()) {
            throw EngineSetupErrors.unavailable("containerd does not list its images: " + present.reason());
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
                    "containerd does not take the image %s: %s"
                            .formatted(image.reference(), loaded.reason()));
        }
    }

    private ProcessResult ctr(byte[] input, String... arguments) {
        var command =
                new java.util.ArrayList<>(
                        List.of(
                                programs.ctr().toString(),
                                "-a",
                                files.socket().toString(),
                                "-n",
                                "k8s.io"));
        command.addAll(List.of(arguments));
        return ProcessResult.of(Map.of(), input, line -> {}, command);
    }

    /** As Go names it. */
    private static String architecture() {
        var name = System.getProperty("os.arch");
        return name.equals("aarch64") ? "arm64" : name;
    }
}
