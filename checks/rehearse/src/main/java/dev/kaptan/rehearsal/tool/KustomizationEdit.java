package dev.kaptan.rehearsal.tool;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Changes a kustomization as Flux and Argo CD do, but in a mirror of its tree. An overlay would
 * differ: it adds a second prefix, and its patches and images meet objects that are renamed.
 */
final class KustomizationEdit {

    private KustomizationEdit() {}

    /**
     * Returns a directory that has the changed kustomization, and finds all other files of the tree
     * under the same relative paths.
     *
     * @param copies whether the directory needs copies of its files, because kustomize may not
     *     follow a link out of it
     */
    static Path apply(SourceTree tree, Path file, ObjectNode changes, boolean copies, Path mirror)
            throws IOException {
        var edited = mirror.resolve(tree.nameOf(file));
        mirror(tree.root(), mirror, file, copies);
        Files.writeString(edited, merge((ObjectNode) Charts.read(file), changes).toString());
        return edited.resolveSibling("");
    }

    private static void mirror(Path source, Path target, Path file, boolean copies)
            throws IOException {
        boolean copied =
                copies && source.startsWith(file.resolveSibling("")) && !source.endsWith(".git");
        if (source.equals(file)) {
            return;
        }
        if (Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)
                && (copied || file.startsWith(source))) {
            Files.createDirectory(target);
            try (var entries = Files.list(source)) {
                for (var entry : entries.toList()) {
                    mirror(entry, target.resolve(source.relativize(entry)), file, copies);
                }
            }
        } else if (copied && Files.isRegularFile(source, LinkOption.NOFOLLOW_LINKS)) {
            Files.copy(source, target);
        } else {
            Files.createSymbolicLink(target, source);
        }
    }

    /** Lists grow, maps are merged, and an image or a count replaces that of the same name. */
    static ObjectNode merge(ObjectNode fields, ObjectNode changes) {
        changes.forEachEntry((field, value) -> {
            if (value.isArray()) {
                value.forEach(entry -> add(fields, field, entry));
            } else if (value instanceof ObjectNode entries) {
                Json.ensureObject(fields, field).setAll(entries);
            } else {
                fields.set(field, value);
            }
        });
        return fields;
    }

    private static void add(ObjectNode fields, String field, JsonNode entry) {
        var same =
                Json.objectsAt(fields, field).stream()
                        .filter(each ->
                                entry.has("name") && each.path("name").equals(entry.path("name")))
                        .findFirst();
        if (same.isEmpty()) {
            fields.withArrayProperty(field).add(entry);
            return;
        }
        if (entry.has("newTag") || entry.has("digest")) {
            same.get().without("newTag").remove("digest");
        }
        entry.forEachEntry(same.get()::set);
    }
}
