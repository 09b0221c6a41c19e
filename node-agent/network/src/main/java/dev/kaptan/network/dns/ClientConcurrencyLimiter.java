package dev.kaptan.network.dns;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Limits concurrent operations, in total and per client address. */
final class ClientConcurrencyLimiter {

    private final int maxTotal;
    private final int maxPerClient;
    private final Map<InetAddress, Integer> inUse = new HashMap<>();
    private int total;

    ClientConcurrencyLimiter(int maxTotal, int maxPerClient) {
        this.maxTotal = maxTotal;
        this.maxPerClient = maxPerClient;
    }

    /** Acquires a permit if one is available. The caller must then call {@link #release}. */
    synchronized boolean tryAcquire(InetAddress client) {
        int own = inUse.getOrDefault(client, 0);
        if (total >= maxTotal || own >= maxPerClient) {
            return false;
        }
        inUse.put(client, own + 1);
        total++;
        return true;
    }

    synchronized void release(InetAddress client) {
        inUse.computeIfPresent(client, (same, own) -> own == 1 ? null : own - 1);
        total--;
    }
}
