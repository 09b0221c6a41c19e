package dev.kaptan.runtime.cri.log;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.LogRotation;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Function;

/** Rotates container logs, which the engine writes without limiting their size. */
public final class LogRotator {

    private static final Logger LOG = LoggerFactory.getLogger(LogRotator.class);

    private static final DateTimeFormatter SUFFIX =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS").withZone(ZoneOffset.UTC);

    private final LogFiles files;
    private final LogRotation rotation;
    private final InstantSource clock;

    public LogRotator(LogFiles files, LogRotation rotation, InstantSource clock) {
        this.files = files;
        this.rotation = rotation;
        this.clock = clock;
    }

    /**
     * Rotates every log that exceeds the size limit.
     *
     * @param writer maps a log to the action that makes the engine reopen it, or to null if no
     *     running container writes to it
     */
    public void rotate(Function<Path, @Nullable Runnable> writer) {
        try {
            for (Path log : files.missing()) { // a crash occurred between the rename and the reopen
                Runnable reopen = writer.apply(log);
                if (reopen != null) {
                    reopen.run();
                }
            }
            for (Path log : files.largerThan(rotation.maxBytes())) {
                Runnable reopen = writer.apply(log);
                if (reopen != null) {
                    rotate(log, reopen);
                }
            }
        } catch (IOException | ContainerRuntimeException e) {
            LOG.debug("Log rotation failed, will retry", e);
        }
    }

    private void rotate(Path log, Runnable reopen) throws IOException {
        Path rotated = log.resolveSibling(log.getFileName() + "." + SUFFIX.format(clock.instant()));
        Files.move(log, rotated);
        try {
            reopen.run();
        } catch (ContainerRuntimeException e) {
            Files.move(rotated, log); // the engine keeps writing to this file
            throw e;
        }
        List<Path> old = LogFiles.rotated(log);
        for (Path dropped : old.subList(0, Math.max(0, old.size() + 1 - rotation.maxFiles()))) {
            Files.deleteIfExists(dropped);
        }
    }
}
