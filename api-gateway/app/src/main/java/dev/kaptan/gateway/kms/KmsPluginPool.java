package dev.kaptan.gateway.kms;

import dev.kaptan.api.engine.storage.encryption.EncryptionKey;
import dev.kaptan.api.engine.storage.encryption.KmsKeyFactory;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Manages the connections to KMS plugins. A plugin that is unchanged by a configuration reload
 * keeps its connection and seed.
 */
public final class KmsPluginPool implements KmsKeyFactory, AutoCloseable {

    private record PluginSettings(String name, Path socket, Duration timeout) {}

    /**
     * How long a plugin must keep rejecting a key before the key counts as lost. A KMS may briefly
     * reject calls at startup or when throttling.
     */
    private static final Duration LOST_KEY_TIMEOUT = Duration.ofSeconds(30);

    private final LongSupplier nanoClock;
    private final Duration lostKeyTimeout;
    private final Map<PluginSettings, KmsEnvelopeKey> keys = new HashMap<>();
    private final List<KmsPluginClient> connected = new ArrayList<>();

    private KmsPluginPool(LongSupplier nanoClock, Duration lostKeyTimeout) {
        this.nanoClock = nanoClock;
        this.lostKeyTimeout = lostKeyTimeout;
    }

    /** Creates a pool for servers, where a key counts as lost after half a minute of rejections. */
    public static KmsPluginPool forServer() {
        return forServer(System::nanoTime);
    }

    static KmsPluginPool forServer(LongSupplier nanoClock) {
        return new KmsPluginPool(nanoClock, LOST_KEY_TIMEOUT);
    }

    /** Creates a pool for CLI commands, where a key counts as lost at the first rejection. */
    public static KmsPluginPool forCommand() {
        return forCommand(System::nanoTime);
    }

    static KmsPluginPool forCommand(LongSupplier nanoClock) {
        return new KmsPluginPool(nanoClock, Duration.ZERO);
    }

    @Override
    public synchronized EncryptionKey key(String name, Path socket, Duration timeout) {
        return keys.computeIfAbsent(new PluginSettings(name, socket, timeout), this::connect);
    }

    private KmsEnvelopeKey connect(PluginSettings settings) {
        var plugin = new KmsPluginClient(settings.socket(), settings.timeout());
        connected.add(plugin);
        return new KmsEnvelopeKey(
                settings.name(), plugin, new SecureRandom(), nanoClock, lostKeyTimeout);
    }

    @Override
    public synchronized void close() {
        connected.forEach(KmsPluginClient::close);
    }
}
