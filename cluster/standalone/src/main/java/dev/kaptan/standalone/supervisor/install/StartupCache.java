package dev.kaptan.standalone.supervisor.install;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files of loaded classes that shorten the start of a JVM (ADR 130). All clusters of an
 * installation share them, and everything works without them.
 */
public enum StartupCache {
    /** A class data archive (JEP 310) for the short commands. The start script loads it. */
    COMMANDS("commands.jsa"),

    /** The {@link AotCache} of a cluster's process. */
    CLUSTER("kaptan.aot"),

    /** A class data archive for {@code kaptan rehearse}. The start script loads it. */
    REHEARSAL("rehearse.jsa");

    /** The caches that the user of a cluster needs, the quickest to create first. */
    public static final List<StartupCache> FOR_CLUSTERS = List.of(COMMANDS, CLUSTER);

    /** A training run also fails on a host that is only busy. */
    private static final Duration RETRY_DELAY = Duration.ofHours(1);

    private final String fileName;

    StartupCache(String fileName) {
        this.fileName = fileName;
    }

    Path file(Installation installation) {
        return installation.cacheDirectory().resolve(fileName);
    }

    /** Returns the output of the last training run. */
    Path log(Installation installation) {
        return installation.cacheDirectory().resolve(fileName + ".log");
    }

    Path failureMarker(Installation installation) {
        return installation.cacheDirectory().resolve(fileName + ".failed");
    }

    /** Returns whether the cache exists and belongs to this build. */
    boolean isCurrent(Installation installation) throws IOException {
        return isNewerThanBuild(file(installation), installation);
    }

    boolean hasFailedRecently(Installation installation) throws IOException {
        var marker = failureMarker(installation);
        return isNewerThanBuild(marker, installation)
                && marker.toFile().lastModified() > Instant.now().minus(RETRY_DELAY).toEpochMilli();
    }

    /**
     * Also checks the jar directory, because unpacking an archive preserves the jars' timestamps.
     */
    private static boolean isNewerThanBuild(Path file, Installation installation)
            throws IOException {
        long written = file.toFile().lastModified();
        return written > 0
                && Stream.concat(
                                Stream.of(
                                        installation.lib(), installation.commandLines().program()),
                                DataDirectoryLayout.children(installation.lib()).stream()
                                        .map(installation.lib()::resolve))
                        .allMatch(input -> input.toFile().lastModified() <= written);
    }
}
