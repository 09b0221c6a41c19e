package dev.kaptan.network.dns;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Bounds what is under way at once: for all clients together, and for each of them. */
final class ClientConcurrencyLimiter {

    private final int all;
    private final int each;
    private final Map<InetAddress, Integer> taken = new HashMap<>();
    private int sum;

    ClientConcurrencyLimiter(int all, int each) {
        this.all = all;
        this.each = each;
    }

    /** Whether the client may begin; {@link #giveBack} follows then. */
    synchronized boolean take(InetAddress client) {
        int own = taken.getOrDefault(client, 0);
        if (sum >= all || own >= each) {
            return false;
        }
        taken.put(client, own + 1);
        sum++;
        return true;
    }

    synchronized void giveBack(InetAddress client) {
        taken.computeIfPresent(client, (same, own) -> own == 1 ? null : own - 1);
        sum--;
    }
}
