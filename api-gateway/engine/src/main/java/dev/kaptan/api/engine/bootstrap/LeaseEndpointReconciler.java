package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.json.Json;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.TreeSet;

/**
 * Tracks the addresses of all API servers that share a store. As in upstream's lease reconciler,
 * each server renews a key with its address, and the key of a dead server expires. A server that is
 * reachable only from its own host has no peers and writes nothing.
 */
final class LeaseEndpointReconciler {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseEndpointReconciler.class);

    /** The key prefix of the API server leases. The prefix and the TTL match upstream's. */
    private static final String PREFIX = "/registry/masterleases/";

    private static final long TTL_SECONDS = 15;

    private final KeyValueStore store;
    private final String address;
    private final int port;
    private final boolean hostLocal;

    /**
     * Creates a reconciler.
     *
     * @param address this server's address, as Pods and other hosts reach it
     * @param hostLocal whether only this host and its Pods can reach that address
     */
    LeaseEndpointReconciler(KeyValueStore store, String address, int port, boolean hostLocal) {
        this.store = store;
        this.address = address;
        this.port = port;
        this.hostLocal = hostLocal;
    }

    /** Returns whether this must be the only API server, because other hosts cannot reach it. */
    boolean isAlone() {
        return hostLocal || address.startsWith("127.") || address.equals("::1");
    }

    /**
     * Renews this server's lease for 15 s.
     *
     * @return the sorted addresses of all live servers
     */
    List<String> renew() {
        var live = new TreeSet<>(List.of(address));
        if (isAlone()) {
            return List.of(address);
        }
        long known = 0;
        for (var entry : store.list(PREFIX, null, 0, 0).entries()) {
            var each = entry.key().substring(PREFIX.length());
            live.add(each);
            if (each.equals(address)) {
                known = entry.modRevision();
            }
        }
        // Ignores a conflict, which means that the key has just expired. The next renewal recreates
        // it.
        store.putExpiring(PREFIX + address, value(), known, TTL_SECONDS);
        return List.copyOf(live);
    }

    /** Returns the lease value: an Endpoints object, as in upstream. */
    private byte[] value() {
        return Json.bytes(new KubernetesService("", List.of(address), port).endpoints());
    }

    /** Deletes this server's lease, so that other servers notice its shutdown immediately. */
    void leave() {
        if (isAlone()) {
            return;
        }
        try {
            var own = store.get(PREFIX + address);
            if (own != null) {
                store.delete(own.key(), own.modRevision());
            }
        } catch (StoreException unavailable) {
            LOG.debug(
                    "Failed to delete this server's lease, which will expire instead: {}",
                    unavailable.getMessage());
        }
    }
}
