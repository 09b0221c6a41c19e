package dev.kaptan.gateway.kms;

import dev.kaptan.api.engine.encryption.KeyPlugins;
import dev.kaptan.api.engine.encryption.ValueKey;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Connects to plug-ins; what stays in a file that changes keeps its connection and its seed. */
public final class KmsPlugins implements KeyPlugins, AutoCloseable {

    private record Settings(String name, Path socket, Duration timeout) {}

    /** Vaults refuse for a moment when they have just started, or are asked too often. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final LongSupplier nanoClock;
    private final Duration patience;
    private final Map<Settings, KmsKey> keys = new HashMap<>();
    private final List<KmsPlugin> connected = new ArrayList<>();

    private KmsPlugins(LongSupplier nanoClock, Duration patience) {
        this.nanoClock = nanoClock;
        this.patience = patience;
    }

    /** For servers: a key counts as lost once it has been refused for half a minute. */
    public static KmsPlugins patient() {
        return patient(System::nanoTime);
    }

    static KmsPlugins patient(LongSupplier nanoClock) {
        return new KmsPlugins(nanoClock, PATIENCE);
    }

    /** For commands, which name what they cannot read and go on with the rest. */
    public static KmsPlugins impatient() {
        return impatient(System::nanoTime);
    }

    static KmsPlugins impatient(LongSupplier nanoClock) {
        return new KmsPlugins(nanoClock, Duration.ZERO);
    }

    @Override
    public synchronized ValueKey key(String name, Path socket, Duration timeout) {
        return keys.computeIfAbsent(new Settings(name, socket, timeout), this::connect);
    }

    private KmsKey connect(Settings settings) {
        var plugin = new KmsPlugin(settings.socket(), settings.timeout());
        connected.add(plugin);
        return new KmsKey(settings.name(), plugin, new SecureRandom(), nanoClock, patience);
    }

    @Override
    public synchronized void close() {
        connected.forEach(KmsPlugin::close);
    }
}
