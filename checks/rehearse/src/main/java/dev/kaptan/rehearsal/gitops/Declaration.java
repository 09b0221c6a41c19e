package dev.kaptan.rehearsal.gitops;

import dev.kaptan.rehearsal.tool.Version;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What an object of Flux or Argo CD asks for.
 *
 * @param settings all that decides the result, besides the files
 * @param directories those of the tree from which it takes manifests
 */
record Declaration(
        Release.Target target,
        List<Object> settings,
        Set<Path> directories,
        Set<Path> files,
        Map<String, String> assumed,
        Map<String, String> fixed,
        Release.Source source,
        @Nullable Version removal) {

    /**
     * Returns the settings whose change cannot be rehearsed, by description.
     *
     * @param known the fields that a rehearsal applies, or that change no object; separated by
     *     spaces
     * @param ownSource what names the source, if the checkout stands in for it
     */
    static Map<String, String> fixed(JsonNode spec, String known, @Nullable String ownSource) {
        var others = new TreeMap<String, JsonNode>();
        spec.forEachEntry(others::put);
        List.of(known.split(" ")).forEach(others::remove);
        var fixed = new TreeMap<String, String>();
        fixed.put("fields that a rehearsal does not apply, such as kubeConfig", others.toString());
        if (ownSource != null) {
            fixed.put("name, URL or branch of its source", ownSource);
        }
        return fixed;
    }
}
