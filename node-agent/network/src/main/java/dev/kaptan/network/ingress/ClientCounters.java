package dev.kaptan.network.ingress;

import dev.kaptan.plugin.cache.ObjectKey;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Counts each client's requests for {@link RateLimits}, and outlives the routes. Thread-safe. */
final class ClientCounters {
    /** The limit on remembered rates. The least recently seen client is forgotten first. */
    private static final int MAX_CLIENTS = 65_536;

    private record Client(ObjectKey ingress, InetAddress address) {}

    /** The requests that came earlier than each rate allows, as in nginx's leaky bucket. */
    private record Excess(double ofSecond, double ofMinute, long time) {}

    private final LongSupplier nanoTime;
    private final SequencedMap<Client, Excess> excesses = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Client, Integer> inProgress = new HashMap<>();

    ClientCounters(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Counts a request unless it exceeds a limit. If it returns true, {@link #end} must follow. */
    synchronized boolean begin(RateLimits limits, InetAddress address) {
        var client = new Client(limits.ingress(), address);
        var excess = withOneMore(excesses.get(client), limits);
        if (excess.ofSecond() > (double) limits.perSecond() * limits.burstMultiplier()
                || excess.ofMinute() > (double) limits.perMinute() * limits.burstMultiplier()
                || (limits.connections() > 0
                        && inProgress.getOrDefault(client, 0) >= limits.connections())) {
            return false;
        }
        excesses.put(client, excess);
        if (excesses.size() > MAX_CLIENTS) {
            excesses.pollFirstEntry();
        }
        inProgress.merge(client, 1, Integer::sum);
        return true;
    }

    synchronized void end(RateLimits limits, InetAddress address) {
        inProgress.computeIfPresent(
                new Client(limits.ingress(), address), (_, count) -> count == 1 ? null : count - 1);
    }

    private Excess withOneMore(@Nullable Excess before, RateLimits limits) {
        long now = nanoTime.getAsLong();
        if (before == null) {
            return new Excess(0, 0, now);
        }
        double elapsed = now - before.time();
        return new Excess(
                drain(before.ofSecond(), limits.perSecond(), elapsed / TimeUnit.SECONDS.toNanos(1)),
                drain(before.ofMinute(), limits.perMinute(), elapsed / TimeUnit.MINUTES.toNanos(1)),
                now);
    }

    private static double drain(double excess, int rate, double periods) {
        return rate == 0 ? 0 : Math.max(0, excess + 1 - rate * periods);
    }
}
