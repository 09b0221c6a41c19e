package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Encrypts values according to a configuration file that may change at run time. The file is
 * checked at most once a second. It is checked immediately if a value uses an unknown key, because
 * another API server may have reloaded it first. The previous configuration stays in effect if the
 * file is unreadable, or if it adds an unresponsive KMS plugin that no value needs yet.
 */
public final class ReloadingEncryptionConfig implements ValueTransformer {

    /**
     * The interval between checks of the configuration file. After a change, an API server may
     * write with the previous keys for this long.
     */
    public static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingEncryptionConfig.class);

    /**
     * The file's content and its parsed rules, held in one reference so that they change
     * atomically.
     */
    private record LoadedConfig(byte[] content, EncryptionRules rules) {}

    /** Notified when the file changes. */
    @FunctionalInterface
    public interface ReloadListener {

        /**
         * Called after the configuration file has changed.
         *
         * @param usable whether the new configuration took effect
         */
        void changed(boolean usable);
    }

    private final Path file;
    private final KmsKeyFactory plugins;
    private final ReloadListener reloadListener;
    private final AtomicLong lastCheckNanos;
    private volatile LoadedConfig current;
    private String lastFailure = "";

    /** A new configuration that takes effect once its added KMS plugins pass a health check. */
    private @Nullable LoadedConfig candidate;

    private ReloadingEncryptionConfig(
            Path file, LoadedConfig first, KmsKeyFactory plugins, ReloadListener reloadListener) {
        this.file = file;
        this.plugins = plugins;
        this.reloadListener = reloadListener;
        this.current = first;
        this.lastCheckNanos = new AtomicLong(System.nanoTime());
    }

    /**
     * Reads a configuration file without connecting to its KMS plugins.
     *
     * @throws UserException if the file is unreadable or invalid
     */
    public static ReloadingEncryptionConfig read(Path file) {
        return read(file, KmsKeyFactory.UNREACHABLE, usable -> {});
    }

    /**
     * Reads a configuration file.
     *
     * @throws UserException if it is unreadable or invalid; the message names the file and the
     *     field
     */
    public static ReloadingEncryptionConfig read(
            Path file, KmsKeyFactory plugins, ReloadListener reloadListener) {
        try {
            byte[] content = FileLimit.SETTINGS.readBytes(file);
            return new ReloadingEncryptionConfig(
                    file,
                    new LoadedConfig(content, EncryptionConfigParser.parse(content, plugins)),
                    plugins,
                    reloadListener);
        } catch (IOException e) {
            throw new UserException("cannot read " + file + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException | MalformedBodyException e) {
            throw new UserException(file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public byte[] seal(String resource, String key, byte[] plain) {
        reloadIfDue();
        return current.rules().of(resource).seal(key, plain);
    }

    @Override
    public byte[] open(String resource, String key, byte[] stored) {
        EncryptionProviderChain providers = current.rules().of(resource);
        if (!providers.canDecrypt(stored)) {
            reload(rules -> rules.of(resource).canDecrypt(stored));
            providers = current.rules().of(resource);
        }
        return providers.open(key, stored);
    }

    @Override
    public @Nullable String pluginFailure() {
        return current.rules().pluginFailure();
    }

    @Override
    public boolean waitsForPlugin(String resource) {
        return current.rules().of(resource).keys().stream().anyMatch(EncryptionKey::wasUnhealthy);
    }

    /** Returns whether new writes of the resource are encrypted. */
    public boolean encrypts(String resource) {
        return current.rules().of(resource).writer() != null;
    }

    @Override
    public boolean isStale(String resource, String key, byte[] stored) {
        return current.rules().of(resource).isStale(key, stored);
    }

    private void reloadIfDue() {
        long now = System.nanoTime();
        long last = lastCheckNanos.get();
        if (now - last >= RELOAD_INTERVAL.toNanos() && lastCheckNanos.compareAndSet(last, now)) {
            reload(rules -> false);
        }
    }

    /**
     * Reloads the configuration file if it has changed.
     *
     * @param needed whether to activate the new rules without checking their KMS plugins' health
     */
    private synchronized void reload(Predicate<EncryptionRules> needed) {
        try {
            byte[] content = FileLimit.SETTINGS.readBytes(file);
            LoadedConfig requested = candidate;
            if (Arrays.equals(content, current.content())) {
                candidate = null;
                lastFailure = "";
            } else if (requested == null || !Arrays.equals(content, requested.content())) {
                consider(
                        new LoadedConfig(content, EncryptionConfigParser.parse(content, plugins)),
                        needed);
            } else if (needed.test(requested.rules())) {
                activate(requested);
            }
        } catch (IOException | IllegalArgumentException | MalformedBodyException e) {
            reportFailure(String.valueOf(e.getMessage()));
        }
    }

    private void consider(LoadedConfig next, Predicate<EncryptionRules> needed) {
        var added = new HashSet<>(next.rules().plugins());
        added.removeAll(current.rules().plugins());
        if (added.isEmpty() || needed.test(next.rules())) {
            activate(next);
        } else {
            candidate = next;
            BlockingIoThreads.builder().name("new kms").start(() -> probeAndActivate(next, added));
        }
    }

    /**
     * Activates a configuration if its new KMS plugins are healthy. Runs in the background, so that
     * writes do not wait.
     */
    private void probeAndActivate(LoadedConfig next, Set<EncryptionKey> added) {
        boolean healthy = added.stream().allMatch(plugin -> plugin.failure().isEmpty());
        synchronized (this) {
            if (candidate == next && healthy) {
                activate(next);
            } else if (candidate == next) {
                candidate = null;
                reportFailure("a new KMS plugin failed its health check");
            }
        }
    }

    private void activate(LoadedConfig next) {
        current = next;
        candidate = null;
        lastFailure = "";
        LOG.info("Reloaded the encryption keys from {}", file);
        reloadListener.changed(true);
    }

    private void reportFailure(String reason) {
        if (!reason.equals(lastFailure)) {
            LOG.error("{} cannot be used, the keys of before go on: {}", file, reason);
            lastFailure = reason;
            reloadListener.changed(false);
        }
    }
}
