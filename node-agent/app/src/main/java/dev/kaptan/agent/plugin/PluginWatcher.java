package dev.kaptan.agent.plugin;

import dev.kaptan.agent.plugin.PluginHandler.PluginRegistration;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.workqueue.Backoff;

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
 * Follows the sockets in {@code plugins_registry}: a new one registers, one that is gone is
 * forgotten. Each plug-in has a thread of its own while it registers, so that one that hangs holds
 * up no other.
 */
public final class PluginWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(PluginWatcher.class);
    private static final Backoff RETRY =
            Backoff.exponential(Duration.ofMillis(500), Duration.ofMinutes(2));

    /** Some registrars have a folder of their own there. */
    private static final int DEPTH = 2;

    private final Path registry;
    private final PluginRegistrar registrar;
    private final ExecutorService threads;
    private final Runnable onNews;
    private final Set<RegistrationSocket> known = ConcurrentHashMap.newKeySet();
    private final Map<RegistrationSocket, PluginRegistration> registered = new ConcurrentHashMap<>();

    /**
     * @param registry the directory with the sockets
     * @param onHost where a path lies on the host that a plug-in names
     * @param onNews called when a plug-in has registered, for which Pods may be waiting
     */
    public PluginWatcher(
            Path registry,
            UnaryOperator<Path> onHost,
            PluginSocketClient sockets,
            List<PluginHandler> handlers,
            ExecutorService threads,
            Runnable onNews) {
        this.registry = registry;
        this.registrar = new PluginRegistrar(sockets, onHost, handlers);
        this.threads = threads;
        this.onNews = onNews;
    }

    /** To be called every few seconds. Takes no longer than reading a directory. */
    public void look() {
        var present = present();
        for (var plugin : known) {
            if (!present.contains(plugin)) {
                known.remove(plugin);
                threads.execute(() -> forget(plugin));
            }
        }
        for (var plugin : present) {
            if (known.add(plugin)) {
                threads.execute(() -> register(plugin));
            }
        }
    }

    private Set<RegistrationSocket> present() {
        try (var files = Files.find(registry, DEPTH, (path, kind) -> kind.isOther())) {
            return files.filter(path -> path.toString().endsWith(".sock"))
                    .flatMap(path -> plugin(path).stream())
                    .collect(Collectors.toSet());
        } catch (IOException | UncheckedIOException unreadable) {
            LOG.debug("no look at plug-ins: {}", unreadable.getMessage());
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

    private void register(RegistrationSocket plugin) {
        retry(
                () -> known.contains(plugin),
                plugin.socket() + " could not be registered: {}",
                () -> {
                    registered.put(plugin, registrar.register(plugin));
                    onNews.run();
                });
        if (!known.contains(plugin)) { // it went meanwhile
            forget(plugin);
        }
    }

    private void forget(RegistrationSocket plugin) {
        var gone = registered.remove(plugin);
        if (gone != null) {
            LOG.info("the plug-in at {} is gone", plugin.socket());
            retry(() -> true, plugin.socket() + " is not forgotten yet: {}", gone::forget);
        }
    }

    private interface Attempt {
        void run() throws IOException;
    }

    /** The first failure is news, all others are not. */
    private static void retry(BooleanSupplier wanted, String failed, Attempt work) {
        try {
            for (int tries = 0; wanted.getAsBoolean(); tries++) {
                try {
                    work.run();
                    return;
                } catch (IOException | RuntimeException refused) {
                    if (Thread.currentThread().isInterrupted()) {
                        return; // the agent stops
                    }
                    LOG.atLevel(tries == 0 ? Level.WARN : Level.DEBUG)
                            .log(failed, FailureMessage.of(refused));
                    Thread.sleep(RETRY.after(tries));
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
