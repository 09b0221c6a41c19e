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
 * Looks at files once a second, as long as it is open. They are a few kilobytes, and reading them
 * tells changes that no file system reports, such as those of mounted ConfigMaps and Secrets.
 */
public final class ConfigFileWatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigFileWatcher.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final List<ReloadingValue<?>> all = new CopyOnWriteArrayList<>();
    private final Thread thread = Thread.ofVirtual().name("followed-files").start(this::run);

    /**
     * What files say today. Where a change cannot be used, that is what they said before.
     *
     * @throws RuntimeException of the reader, where they cannot be used now
     */
    public <T> Supplier<T> follow(List<Path> files, ConfigLoader<T> reader, ReloadListener listener) {
        return follow(files, _ -> List.of(), reader, listener);
    }

    /**
     * Likewise, for files that name others.
     *
     * @param further the other files that a value was made of
     */
    public <T> Supplier<T> follow(
            List<Path> files,
            Function<T, Collection<Path>> further,
            ConfigLoader<T> reader,
            ReloadListener listener) {
        var value = new ReloadingValue<>(files, further, reader, listener);
        all.add(value);
        return value;
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(BETWEEN_LOOKS);
                all.forEach(ConfigFileWatcher::look);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** What fails with one file costs the others nothing. */
    private static void look(ReloadingValue<?> value) {
        try {
            value.look();
        } catch (RuntimeException | Error e) {
            LOG.error("cannot look at a file, trying again", e);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
