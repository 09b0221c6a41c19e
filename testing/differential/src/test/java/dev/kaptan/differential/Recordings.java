package dev.kaptan.differential;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Upstream's recorded results: files in {@code recordings/} with one JSON document on each line.
 */
public final class Recordings {
    private static final Path DIRECTORY = Path.of("recordings");

    private Recordings() {}

    /**
     * Returns whether {@code -Dkaptan.rewrite=golden} asks to write recordings and generated files
     * again.
     */
    public static boolean isRewriting() {
        return System.getProperty("kaptan.rewrite", "").equals("golden");
    }

    /**
     * @param name a path below {@code recordings/}, without the extension
     */
    public static List<JsonNode> read(String name) {
        try {
            return Files.readAllLines(file(name)).stream().map(Json::parse).toList();
        } catch (IOException e) {
            throw new UncheckedIOException("record it with -P nightly -Dkaptan.rewrite=golden", e);
        }
    }

    /** Replaces a recording if {@link #isRewriting}. */
    public static void offer(String name, List<? extends JsonNode> lines) {
        if (!isRewriting()) {
            return;
        }
        try {
            Files.createDirectories(file(name).getParent());
            Files.write(file(name), lines.stream().map(JsonNode::toString).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path file(String name) {
        return DIRECTORY.resolve(name + ".jsonl");
    }
}
