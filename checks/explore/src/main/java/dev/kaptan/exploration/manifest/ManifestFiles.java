package dev.kaptan.exploration.manifest;

import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads files and directories. A directory with a kustomization contributes the resources that it
 * lists. See {@link Kustomization} for what else applies.
 */
public final class ManifestFiles {

    private static final Pattern MANIFEST = Pattern.compile(".*\\.(ya?ml|json)");
    private static final Pattern KUSTOMIZE_FILE =
            Pattern.compile("kustomiz(ation|econfig)\\.ya?ml");

    private final List<Manifest> found = new ArrayList<>();
    private final Set<Path> visited = new HashSet<>();

    private ManifestFiles() {}

    /**
     * @throws IOException if a path cannot be read
     * @throws ManifestException if a file is not a manifest; the message names the line
     */
    public static List<Manifest> read(List<Path> paths) throws IOException {
        var files = new ManifestFiles();
        for (var path : paths) {
            files.add(path);
        }
        return files.found;
    }

    /**
     * Returns the objects of one file.
     *
     * @throws ManifestException if it is not a manifest
     */
    public static List<Manifest> parse(String source, String text) {
        return ManifestParser.parse(source, text).stream()
                .map(each -> new Manifest(source, each.json()))
                .toList();
    }

    /** Returns whether a path is a directory with a kustomization. */
    public static boolean isKustomization(Path path) throws IOException {
        return Files.isDirectory(path) && !Kustomization.of(path).fields().isEmpty();
    }

    private void add(Path path) throws IOException {
        if (!visited.add(path.toRealPath())) {
            return;
        }
        if (!Files.isDirectory(path)) {
            found.addAll(parse(path.toString(), FileLimit.MANIFEST.readString(path)));
            return;
        }
        var kustomization = Kustomization.of(path);
        int first = found.size();
        for (var each :
                kustomization.resources().isEmpty() ? children(path) : kustomization.resources()) {
            add(each);
        }
        var own = found.subList(first, found.size());
        kustomization.generate(own);
        kustomization.patch(own);
    }

    private static List<Path> children(Path directory) throws IOException {
        try (var all = Files.list(directory)) {
            return all.filter(each ->
                            Files.isDirectory(each) || MANIFEST.matcher(each.toString()).matches())
                    .filter(each ->
                            !KUSTOMIZE_FILE.matcher(each.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }
}
