package dev.kaptan.gateway.kms;

import dev.kaptan.api.engine.storage.encryption.EncryptionKey;
import dev.kaptan.api.engine.storage.encryption.KmsPluginConnector;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** Connects to plug-ins; what stays in a file that changes keeps its connection and its seed. */
public final class KmsPluginPool implements KmsPluginConnector, AutoCloseable {

    private record PluginSettings(String name, Path socket, Duration timeout) {}

    /** Vaults refuse for a moment when they have just started, or are asked too often. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final LongSupplier nanoClock;
    private final Duration patience;
    private final Map<PluginSettings, KmsEnvelopeKey> keys = new HashMap<>();
    private final List<KmsPluginClient> connected = new ArrayList<>();

    private KmsPluginPool(LongSupplier nanoClock, Duration patience) {
        this.nanoClock = nanoClock;
        this.patience = patience;
    }

    /** For servers: a key counts as lost once it has been refused for half a minute. */
    public static KmsPluginPool patient() {
        return patient(System::nanoTime);
    }

    static KmsPluginPool patient(LongSupplier nanoClock) {
        return new KmsPluginPool(nanoClock, PATIENCE);
    }

    /** For commands, which name what they cannot read and go on with the rest. */
    public static KmsPluginPool impatient() {
        return impatient(System::nanoTime);
    }

    static KmsPluginPool impatient(LongSupplier nanoClock) {
        return new KmsPluginPool(nanoClock, Duration.ZERO);
    }

    @Override
    public synchronized EncryptionKey key(String name, Path socket, Duration timeout) {
        return keys.computeIfAbsent(new PluginSettings(name, socket, timeout), this::connect);
    }

    private KmsEnvelopeKey connect(PluginSettings settings) {
        var plugin = new KmsPluginClient(settings.socket(), settings.timeout());
        connected.add(plugin);
        return new KmsEnvelopeKey(settings.name(), plugin, new SecureRandom(), nanoClock, patience);
    }

    @Override
    public synchronized void close() {
        connected.forEach(KmsPluginClient::close);
    }
}
