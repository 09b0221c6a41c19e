package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Encrypts values by a file that may change while the server runs. The file is looked at once a
 * second at most, and at once where a value has a key that is not known yet: another server was
 * faster. What cannot be read changes nothing, and neither does a file with a new plug-in that does
 * not answer, unless a value needs it.
 */
public final class ReloadingEncryptionConfig implements ValueTransformer {

    /** How long a server may go on writing with the keys of before. */
    public static final Duration TAKEN_UP_WITHIN = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingEncryptionConfig.class);

    /** A file's content and what it says; one reference, so that both change together. */
    private record LoadedConfig(byte[] content, EncryptionRules rules) {}

    /** Hears of changes of the file. */
    @FunctionalInterface
    public interface ReloadListener {

        /**
         * @param usable whether the keys that it has now are in force
         */
        void changed(boolean usable);
    }

    private final Path file;
    private final KmsPluginConnector plugins;
    private final ReloadListener observer;
    private final AtomicLong looked;
    private volatile LoadedConfig current;
    private String complaint = "";

    /** Whose new plug-ins are asked just now. */
    private @Nullable LoadedConfig trial;

    private ReloadingEncryptionConfig(Path file, LoadedConfig first, KmsPluginConnector plugins, ReloadListener observer) {
        this.file = file;
        this.plugins = plugins;
        this.observer = observer;
        this.current = first;
        this.looked = new AtomicLong(System.nanoTime());
    }

    /**
     * @throws IllegalArgumentException naming the file and the field, where it cannot be used
     */
    public static ReloadingEncryptionConfig read(Path file) {
        return read(file, KmsPluginConnector.UNREACHABLE, usable -> {});
    }

    /**
     * @throws IllegalArgumentException naming the file and the field, where it cannot be used
     */
    public static ReloadingEncryptionConfig read(Path file, KmsPluginConnector plugins, ReloadListener observer) {
        try {
            byte[] content = Files.readAllBytes(file);
            return new ReloadingEncryptionConfig(
                    file,
                    new LoadedConfig(content, EncryptionConfigParser.parse(content, plugins)),
                    plugins,
                    observer);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException | MalformedBodyException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public byte[] seal(String resource, String key, byte[] plain) {
        lookAgain();
        return current.rules().of(resource).seal(key, plain);
    }

    @Override
    public byte[] open(String resource, String key, byte[] stored) {
        EncryptionProviderChain providers = current.rules().of(resource);
        if (!providers.knows(stored)) {
            reload(rules -> rules.of(resource).knows(stored));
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
        return current.rules().of(resource).keys().stream().anyMatch(EncryptionKey::wasIll);
    }

    /** Whether what is written of a resource is encrypted. */
    public boolean encrypts(String resource) {
        return current.rules().of(resource).writer() != null;
    }

    /** Whether a value would be written otherwise today. */
    public boolean isStale(String resource, String key, byte[] stored) {
        return current.rules().of(resource).isStale(key, stored);
    }

    private void lookAgain() {
        long now = System.nanoTime();
        long last = looked.get();
        if (now - last >= TAKEN_UP_WITHIN.toNanos() && looked.compareAndSet(last, now)) {
            reload(rules -> false);
        }
    }

    /**
     * @param needed whether rules count whatever their plug-ins say
     */
    private synchronized void reload(Predicate<EncryptionRules> needed) {
        try {
            byte[] content = Files.readAllBytes(file);
            LoadedConfig asked = trial;
            if (Arrays.equals(content, current.content())) {
                trial = null;
                complaint = "";
            } else if (asked == null || !Arrays.equals(content, asked.content())) {
                consider(
                        new LoadedConfig(content, EncryptionConfigParser.parse(content, plugins)),
                        needed);
            } else if (needed.test(asked.rules())) {
                takeUp(asked);
            }
        } catch (IOException | IllegalArgumentException | MalformedBodyException e) {
            complain(String.valueOf(e.getMessage()));
        }
    }

    private void consider(LoadedConfig next, Predicate<EncryptionRules> needed) {
        var added = new HashSet<>(next.rules().plugins());
        added.removeAll(current.rules().plugins());
        if (added.isEmpty() || needed.test(next.rules())) {
            takeUp(next);
        } else {
            trial = next;
            BlockingIoThreads.builder().name("new kms").start(() -> tryOut(next, added));
        }
    }

    /** No write waits for it. */
    private void tryOut(LoadedConfig next, Set<EncryptionKey> added) {
        boolean well = added.stream().allMatch(plugin -> plugin.failure().isEmpty());
        synchronized (this) {
            if (trial == next && well) {
                takeUp(next);
            } else if (trial == next) {
                trial = null;
                complain("a new KMS plug-in does not answer as it should");
            }
        }
    }

    private void takeUp(LoadedConfig next) {
        current = next;
        trial = null;
        complaint = "";
        LOG.info("took up the changed keys of {}", file);
        observer.changed(true);
    }

    private void complain(String reason) {
        if (!reason.equals(complaint)) {
            LOG.error("{} cannot be used, the keys of before go on: {}", file, reason);
            complaint = reason;
            observer.changed(false);
        }
    }
}
