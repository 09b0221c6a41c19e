package dev.kaptan.rehearsal.gitops;

import dev.kaptan.rehearsal.tool.Version;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
        @Nullable Version removal) {}
