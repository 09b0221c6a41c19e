package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;

/**
 * The options of a cluster in memory; {@code dev.kaptan.junit.KaptanOptions} documents them.
 *
 * @param kubernetesVersion empty for the default
 * @param file an export to start from, if any
 * @param passphrase that of the export; null for that in the environment
 * @param plugins instances of {@code dev.kaptan.plugin.Plugin}, which most tests cannot load
 */
public record ClusterSettings(
        int nodes,
        boolean rbac,
        Set<String> disabled,
        String kubernetesVersion,
        String ipFamily,
        @Nullable Path file,
        @Nullable String passphrase,
        Clock clock,
        List<Object> plugins) {}
