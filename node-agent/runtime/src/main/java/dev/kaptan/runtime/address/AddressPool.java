package dev.kaptan.runtime.address;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * An immutable record of the allocated Pod IP addresses in a range. Allocation is round-robin, so
 * that a released address is not reused while other hosts may still cache it.
 *
 * @param leases maps each allocated address to {@link #PENDING}, or to the value of {@code
 *     sequence} when the container engine confirmed it
 */
public record AddressPool(IpPrefix range, Map<IpAddress, Long> leases, int cursor, long sequence) {

    public static final long PENDING = Long.MAX_VALUE;

    /** The offset of the first allocatable address, after the network address and the gateway. */
    private static final int FIRST = 2;

    public AddressPool {
        leases = Map.copyOf(leases);
    }

    public static AddressPool of(IpPrefix range, Set<IpAddress> taken) {
        return new AddressPool(range, Map.of(), FIRST, 0).refreshed(taken, 0);
    }

    public int capacity() {
        return range.size() - FIRST - 1;
    }

    /** Returns the next free address, or null if all are allocated. */
    public @Nullable IpAddress next() {
        for (int i = 0; i < capacity(); i++) {
            IpAddress address = range.first().plus(FIRST + (cursor - FIRST + i) % capacity());
            if (!leases.containsKey(address)) {
                return address;
            }
        }
        return null;
    }

    public AddressPool reserved(IpAddress address) {
        var taken = new HashMap<>(leases);
        taken.put(address, PENDING);
        int after = address.intValue() - range.first().intValue() + 1;
        return new AddressPool(range, taken, after > capacity() + 1 ? FIRST : after, sequence);
    }

    /**
     * Returns a copy in which the address is confirmed: the engine has created the container that
     * uses it.
     */
    public AddressPool confirmed(IpAddress address) {
        var taken = new HashMap<>(leases);
        taken.put(address, sequence + 1);
        return new AddressPool(range, taken, cursor, sequence + 1);
    }

    public AddressPool released(IpAddress address) {
        var taken = new HashMap<>(leases);
        taken.remove(address);
        return new AddressPool(range, taken, cursor, sequence);
    }

    /**
     * Returns a copy that matches the addresses that the engine lists as in use. An unlisted
     * address is freed, unless it is pending or was confirmed after the list was requested.
     *
     * @param asOf the pool's {@code sequence} when the list was requested
     */
    public AddressPool refreshed(Set<IpAddress> listed, long asOf) {
        var taken = new HashMap<>(leases);
        taken.entrySet().removeIf(e -> e.getValue() <= asOf && !listed.contains(e.getKey()));
        listed.stream().filter(range::contains).forEach(a -> taken.putIfAbsent(a, asOf));
        return new AddressPool(range, taken, cursor, sequence);
    }
}
