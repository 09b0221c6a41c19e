package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.json.Json;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.TreeSet;

/**
 * The addresses of all API servers that share a store. Each server keeps a key with its own
 * address, as upstream's lease reconciler does; the store deletes the key of a server that has
 * died. A server that only its own host reaches has no others beside it, and writes nothing.
 */
final class LeaseEndpointReconciler {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseEndpointReconciler.class);

    /** Upstream's keys and their time to live. */
    private static final String PREFIX = "/registry/masterleases/";

    private static final long LIFE_SECONDS = 15;

    private final KeyValueStore store;
    private final String address;
    private final int port;
    private final boolean hostLocal;

    /**
     * @param address of this server, as Pods and other machines reach it
     * @param hostLocal whether only this host and its Pods reach that address
     */
    LeaseEndpointReconciler(KeyValueStore store, String address, int port, boolean hostLocal) {
        this.store = store;
        this.address = address;
        this.port = port;
        this.hostLocal = hostLocal;
    }

    /** Whether no other server can be there. */
    boolean isAlone() {
        return hostLocal || address.startsWith("127.") || address.equals("::1");
    }

    /**
     * Says that this server lives, for 15 s more.
     *
     * @return the addresses of all that do, in order
     */
    List<String> renew() {
        var living = new TreeSet<>(List.of(address));
        if (isAlone()) {
            return List.of(address);
        }
        long known = 0;
        for (var entry : store.list(PREFIX, null, 0, 0).entries()) {
            var each = entry.key().substring(PREFIX.length());
            living.add(each);
            if (each.equals(address)) {
                known = entry.modRevision();
            }
        }
        // Overtaken only by its own expiry: the next call writes it anew.
        store.putExpiring(PREFIX + address, value(), known, LIFE_SECONDS);
        return List.copyOf(living);
    }

    /** Upstream keeps an Endpoints object there. */
    private byte[] value() {
        return Json.bytes(new KubernetesService("", List.of(address), port).endpoints());
    }

    /** Tells the others at once that this server ends. */
    void leave() {
        if (isAlone()) {
            return;
        }
        try {
            var own = store.get(PREFIX + address);
            if (own != null) {
                store.delete(own.key(), own.modRevision());
            }
        } catch (StoreException away) {
            LOG.debug("other servers learn later that this one ends: {}", away.getMessage());
        }
    }
}
