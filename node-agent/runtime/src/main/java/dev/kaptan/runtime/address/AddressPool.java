package dev.kaptan.runtime.address;

import dev.kaptan.helpers.net.Ipv4Address;
import dev.kaptan.helpers.net.Ipv4Cidr;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * An immutable record of the allocated addresses in a range. Allocation continues after the last
 * address given out, so that an address is not reused while peers still cache it.
 *
 * @param leases the allocated addresses, each with the sequence number at which the engine
 *     confirmed it; {@link #PENDING} until then
 */
public record AddressPool(
        Ipv4Cidr range, Map<Ipv4Address, Long> leases, int cursor, long sequence) {

    public static final long PENDING = Long.MAX_VALUE;

    /** The offset of the first allocatable address, after the network address and the gateway. */
    private static final int FIRST = 2;

    public AddressPool {
        leases = Map.copyOf(leases);
    }

    public static AddressPool of(Ipv4Cidr range, Set<Ipv4Address> taken) {
        return new AddressPool(range, Map.of(), FIRST, 0).refreshed(taken, 0);
    }

    public int capacity() {
        return range.size() - FIRST - 1;
    }

    /** Returns the next free address, or null if all are allocated. */
    public @Nullable Ipv4Address next() {
        for (int i = 0; i < capacity(); i++) {
            Ipv4Address address = range.first().plus(FIRST + (cursor - FIRST + i) % capacity());
            if (!leases.containsKey(address)) {
                return address;
            }
        }
        return null;
    }

    public AddressPool reserved(Ipv4Address address) {
        var taken = new HashMap<>(leases);
        taken.put(address, PENDING);
        int after = address.bits() - range.first().bits() + 1;
        return new AddressPool(range, taken, after > capacity() + 1 ? FIRST : after, sequence);
    }

    /** Marks the address as belonging to a container that the engine now knows. */
    public AddressPool confirmed(Ipv4Address address) {
        var taken = new HashMap<>(leases);
        taken.put(address, sequence + 1);
        return new AddressPool(range, taken, cursor, sequence + 1);
    }

    public AddressPool released(Ipv4Address address) {
        var taken = new HashMap<>(leases);
        taken.remove(address);
        return new AddressPool(range, taken, cursor, sequence);
    }

    /**
     * Reconciles the pool with the engine's list. An unlisted address is free, unless it is pending
     * or was confirmed after the list was requested at {@code asOf}.
     */
    public AddressPool refreshed(Set<Ipv4Address> listed, long asOf) {
        var taken = new HashMap<>(leases);
        taken.entrySet().removeIf(e -> e.getValue() <= asOf && !listed.contains(e.getKey()));
        listed.stream().filter(range::contains).forEach(a -> taken.putIfAbsent(a, asOf));
        return new AddressPool(range, taken, cursor, sequence);
    }
}
