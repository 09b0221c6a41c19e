package dev.kaptan.gateway.audit;

import dev.kaptan.helpers.UserException;

import io.micrometer.core.instrument.Counter;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/**
 * Writes one audit event per line, like upstream's log backend. A full file is rotated to a name
 * such as {@code audit-2026-12-23T10-15-30.000.log}, and the oldest files are deleted. Writes are
 * synchronous. A disk failure loses events but does not fail requests.
 */
final class AuditLogBackend implements AuditBackend {

    private static final Logger LOG = LoggerFactory.getLogger(AuditLogBackend.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS").withZone(ZoneOffset.UTC);

    private final AuditSettings.LogSettings settings;
    private final Clock clock;
    private final Counter lost;
    private final ReentrantLock lock = new ReentrantLock();
    private FileOutputStream file;
    private long size;
    private boolean failing;

    private AuditLogBackend(AuditSettings.LogSettings settings, Clock clock, Counter lost)
            throws IOException {
        this.settings = settings;
        this.clock = clock;
        this.lost = lost;
        this.file = open(settings.file());
        this.size = Files.size(settings.file());
    }

    /**
     * Opens the audit log, creating its directory if needed.
     *
     * @throws UserException if the file cannot be written
     */
    static AuditLogBackend open(
            AuditSettings.LogSettings settings, Clock clock, AuditMetrics metrics) {
        try {
            Files.createDirectories(settings.file().toAbsolutePath().getParent());
            return new AuditLogBackend(settings, clock, metrics.errorCounter("log"));
        } catch (IOException e) {
            throw new UserException(
                    "the audit log " + settings.file() + " cannot be written: " + e.getMessage(),
                    e);
        }
    }

    /**
     * Opens the file with owner-only permissions, because events may contain API objects. Uses a
     * stream instead of a channel: a client can cause a thread interrupt, which would close a
     * channel and lose the event.
     */
    private static FileOutputStream open(Path path) throws IOException {
        var mode = PosixFilePermissions.fromString("rw-------");
        FileChannel.open(
                        path,
                        Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                        PosixFilePermissions.asFileAttribute(mode))
                .close();
        return new FileOutputStream(path.toFile(), true);
    }

    @Override
    public void write(byte[] event) {
        byte[] line = Arrays.copyOf(event, event.length + 1);
        line[event.length] = '\n';
        lock.lock();
        try {
            if (!file.getChannel().isOpen()) { // the last rotation failed
                file = open(settings.file());
                size = Files.size(settings.file());
            }
            if (size > 0 && size + line.length > settings.maxBytes()) {
                rotate();
            }
            size += line.length;
            file.write(line);
            failing = false;
        } catch (IOException e) {
            lost.increment();
            if (!failing) {
                LOG.error(
                        "Failed to write events to the audit log {}: {}",
                        settings.file(),
                        e.toString());
            }
            failing = true;
        } finally {
            lock.unlock();
        }
    }

    private void rotate() throws IOException {
        Path log = settings.file();
        file.close();
        Files.move(log, log.resolveSibling(backupPrefix() + TIME.format(clock.instant()) + ".log"));
        file = open(log);
        size = 0;
        if (settings.maxBackups() > 0) {
            for (Path old : backups().stream().skip(settings.maxBackups()).toList()) {
                Files.deleteIfExists(old);
            }
        }
    }

    /** Returns the name prefix of rotated files. */
    private String backupPrefix() {
        return settings.file().getFileName().toString().replaceFirst("\\.log$", "") + "-";
    }

    /** Returns the rotated files, newest first. */
    private List<Path> backups() throws IOException {
        try (var files = Files.list(settings.file().toAbsolutePath().getParent())) {
            return files.filter(each ->
                            each.getFileName()
                                    .toString()
                                    .matches(
                                            Pattern.quote(backupPrefix())
                                                    + "\\d{4}-\\d\\d-\\d\\dT.*\\.log"))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    /** Closes the file. A later write reopens it. */
    @Override
    public void close() {
        lock.lock();
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("Failed to close the audit log {}: {}", settings.file(), e.toString());
        } finally {
            lock.unlock();
        }
    }
}
