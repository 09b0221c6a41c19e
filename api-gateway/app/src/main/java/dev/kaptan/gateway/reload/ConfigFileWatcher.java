package dev.kaptan.gateway.reload;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Polls configuration files once a second until it is closed. The files are only a few kilobytes,
 * and reading them detects changes that file system events miss, such as updates of mounted
 * ConfigMaps and Secrets.
 */
public final class ConfigFileWatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigFileWatcher.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final List<ReloadingValue<?>> all = new CopyOnWriteArrayList<>();
    private final Thread thread = Thread.ofVirtual().name("config-file-watcher").start(this::run);

    /**
     * Loads a value from files and returns a supplier of its latest version. After an invalid
     * change, the supplier keeps the previous value.
     *
     * @throws RuntimeException from the reader, if the files are invalid now
     */
    public <T> Supplier<T> watch(
            List<Path> files, ConfigLoader<T> reader, ReloadListener listener) {
        return watch(files, _ -> List.of(), reader, listener);
    }

    /**
     * Watches files that refer to other files.
     *
     * @param referencedFiles returns the other files that a value was loaded from
     */
    public <T> Supplier<T> watch(
            List<Path> files,
            Function<T, Collection<Path>> referencedFiles,
            ConfigLoader<T> reader,
            ReloadListener listener) {
        var value = new ReloadingValue<>(files, referencedFiles, reader, listener);
        all.add(value);
        return value;
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(POLL_INTERVAL);
                all.forEach(ConfigFileWatcher::poll);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reloads one value if needed. Failures are only logged, so that polling continues. */
    private static void poll(ReloadingValue<?> value) {
        try {
            value.poll();
        } catch (RuntimeException | Error e) {
            LOG.error("Failed to check a file for changes, retrying", e);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
