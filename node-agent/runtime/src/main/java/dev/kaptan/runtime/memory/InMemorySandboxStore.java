package dev.kaptan.runtime.memory;

import static java.util.Objects.requireNonNull;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.address.AddressPool;
import dev.kaptan.runtime.address.PodCidrs;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Stores simulated sandboxes, whose addresses are not routable. */
final class InMemorySandboxStore {

    private final Map<String, Sandbox> sandboxes = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable AddressPool> pool = new AtomicReference<>();

    private final Map<String, IpAddress> leases = new ConcurrentHashMap<>();
    private volatile List<IpPrefix> ranges = List.of();

    /** A sandbox has the same offset in each range, so one pool serves all families. */
    void setPodCidrs(PodCidrs podCidrs) {
        var range = IpPrefix.parseIpv4(Objects.toString(podCidrs.of(IpFamily.IPV4), "0.0.0.0/24"));
        ranges = podCidrs.ranges();
        pool.updateAndGet(now ->
                now != null && now.range().equals(range) ? now : AddressPool.of(range, Set.of()));
    }

    List<Sandbox> list() {
        return List.copyOf(sandboxes.values());
    }

    @Nullable Sandbox find(String id) {
        return sandboxes.get(id);
    }

    void run(String id, SandboxSpec spec, Instant now) {
        var ips = new ArrayList<String>();
        if (!spec.hostNetwork()) {
            IpAddress lease = allocateAddress();
            leases.put(id, lease);
            long offset = lease.intValue() - requireNonNull(pool.get()).range().first().intValue();
            ranges.forEach(range -> ips.add(range.at(offset).toString()));
        }
        sandboxes.put(
                id,
                new Sandbox(
                        id,
                        spec.pod(),
                        spec.attempt(),
                        true,
                        ips.isEmpty() ? null : ips.getFirst(),
                        ips.size() < 2 ? null : ips.getLast(),
                        spec.labels(),
                        now));
    }

    private IpAddress allocateAddress() {
        while (true) {
            AddressPool now = pool.get();
            if (now == null) {
                throw ContainerRuntimeException.of(Kind.NETWORK, "the node has no pod CIDR yet");
            }
            IpAddress address = now.next();
            if (address == null) {
                throw ContainerRuntimeException.of(
                        Kind.NETWORK, "no free pod address is left in " + ranges.getFirst());
            }
            if (pool.compareAndSet(now, now.reserved(address))) {
                return address;
            }
        }
    }

    /** Stops the sandbox and returns whether it was running. */
    boolean stop(String id) {
        Sandbox before = sandboxes.get(id);
        Sandbox after = before == null ? null : stopped(before);
        if (before == null || after == null || !before.running()) {
            return false;
        }
        boolean stopped = sandboxes.replace(id, before, after);
        IpAddress free = stopped ? leases.remove(id) : null;
        if (free != null) {
            pool.updateAndGet(now -> now == null ? null : now.released(free));
        }
        return stopped;
    }

    private static Sandbox stopped(Sandbox sandbox) {
        return new Sandbox(
                sandbox.id(),
                sandbox.pod(),
                sandbox.attempt(),
                false,
                null,
                sandbox.labels(),
                sandbox.createdAt());
    }

    /** Stops and removes the sandbox, and returns whether it existed. */
    boolean remove(String id) {
        stop(id);
        return sandboxes.remove(id) != null;
    }
}
