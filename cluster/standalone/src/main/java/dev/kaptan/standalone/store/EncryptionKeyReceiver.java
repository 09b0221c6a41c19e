package dev.kaptan.standalone.store;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.standalone.pki.SharedEncryptionKeys;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;

/** Saves the encryption keys that another control plane node has rotated, until it is closed. */
final class EncryptionKeyReceiver implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EncryptionKeyReceiver.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Each one waits for the store's request timeout. */
    private static final int FIRST_ATTEMPTS = 15;

    private final Thread thread;

    EncryptionKeyReceiver(SharedEncryptionKeys keys, long member) {
        thread = Thread.ofVirtual().name("encryption-keys").start(() -> poll(keys, member));
    }

    /** Retries, because a member that has just joined may not reach the leader in time. */
    static void receiveFirst(SharedEncryptionKeys keys, long member) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                keys.receive(member);
                return;
            } catch (StoreException e) {
                if (attempt == FIRST_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /**
     * Repairs an older copy of the file before the API server writes with it. The start must not
     * depend on a quorum, so a failure is left to the background thread.
     */
    static void receiveIfPossible(SharedEncryptionKeys keys, long member) {
        try {
            keys.receive(member);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Failed to check for new encryption keys: {}", e.getMessage());
        }
    }

    private static void poll(SharedEncryptionKeys keys, long member) {
        var logged = "";
        try {
            while (true) {
                Thread.sleep(INTERVAL);
                try {
                    keys.receive(member);
                    logged = "";
                } catch (StoreException e) {
                    LOG.debug("Failed to check for new encryption keys: {}", e.getMessage());
                } catch (IOException | RuntimeException e) {
                    if (!logged.equals(e.toString())) {
                        LOG.error("Failed to save the rotated encryption keys", e);
                        logged = e.toString();
                    }
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }
}
