package dev.kaptan.agent.plugin;

import dev.kaptan.agent.plugin.PluginHandler.PluginRegistration;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.helpers.time.Backoff;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Watches the sockets in {@code plugins_registry}: registers new ones and deregisters removed ones.
 * Each registration runs on its own thread, so a hanging plugin does not block others.
 */
public final class PluginWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(PluginWatcher.class);
    private static final Backoff RETRY =
            Backoff.exponential(Duration.ofMillis(500), Duration.ofMinutes(2));

    /** Scan depth; some plugins put their socket in a subdirectory. */
    private static final int DEPTH = 2;

    private final Path registry;
    private final PluginRegistrar registrar;
    private final ExecutorService threads;
    private final Runnable onRegistered;
    private final Set<RegistrationSocket> known = ConcurrentHashMap.newKeySet();
    private final Map<RegistrationSocket, PluginRegistration> registered =
            new ConcurrentHashMap<>();

    /**
     * @param registry the directory with the sockets
     * @param toHostPath translates a plugin's path to the host path
     * @param onRegistered called after a plugin has registered, because Pods may be waiting for it
     */
    public PluginWatcher(
            Path registry,
            UnaryOperator<Path> toHostPath,
            PluginSocketClient sockets,
            List<PluginHandler> handlers,
            ExecutorService threads,
            Runnable onRegistered) {
        this.registry = registry;
        this.registrar = new PluginRegistrar(sockets, toHostPath, handlers);
        this.threads = threads;
        this.onRegistered = onRegistered;
    }

    /** Scans the directory without waiting for plugins. Must be called every few seconds. */
    public void scan() {
        var present = present();
        for (var registrationSocket : known) {
            if (!present.contains(registrationSocket)) {
                known.remove(registrationSocket);
                threads.execute(() -> deregister(registrationSocket));
            }
        }
        for (var registrationSocket : present) {
            if (known.add(registrationSocket)) {
                threads.execute(() -> register(registrationSocket));
            }
        }
    }

    private Set<RegistrationSocket> present() {
        try (var files = Files.find(registry, DEPTH, (path, kind) -> kind.isOther())) {
            return files.filter(path -> path.toString().endsWith(".sock"))
                    .flatMap(path -> plugin(path).stream())
                    .collect(Collectors.toSet());
        } catch (IOException | UncheckedIOException unreadable) {
            LOG.debug("Failed to scan for plugins: {}", unreadable.getMessage());
            return Set.copyOf(known);
        }
    }

    private static Set<RegistrationSocket> plugin(Path socket) {
        try {
            return Set.of(RegistrationSocket.at(socket));
        } catch (IOException goneMeanwhile) {
            return Set.of();
        }
    }

    private void register(RegistrationSocket registrationSocket) {
        retry(
                () -> known.contains(registrationSocket),
                registrationSocket.socket() + " could not be registered: {}",
                () -> {
                    registered.put(registrationSocket, registrar.register(registrationSocket));
                    onRegistered.run();
                });
        if (!known.contains(registrationSocket)) { // the socket was removed in the meantime
            deregister(registrationSocket);
        }
    }

    private void deregister(RegistrationSocket registrationSocket) {
        var gone = registered.remove(registrationSocket);
        if (gone != null) {
            LOG.info("The plugin socket {} was removed", registrationSocket.socket());
            retry(
                    () -> true,
                    registrationSocket.socket() + " could not be deregistered: {}",
                    gone::deregister);
        }
    }

    private interface Attempt {
        void run() throws IOException;
    }

    /** Retries an operation with backoff. Logs only the first failure as a warning. */
    private static void retry(BooleanSupplier shouldRetry, String failed, Attempt attempt) {
        try {
            for (int tries = 0; shouldRetry.getAsBoolean(); tries++) {
                try {
                    attempt.run();
                    return;
                } catch (IOException | RuntimeException rejected) {
                    if (Thread.currentThread().isInterrupted()) {
                        return; // the agent is stopping
                    }
                    LOG.atLevel(tries == 0 ? Level.WARN : Level.DEBUG)
                            .log(failed, FailureMessage.of(rejected));
                    Thread.sleep(RETRY.after(tries));
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
