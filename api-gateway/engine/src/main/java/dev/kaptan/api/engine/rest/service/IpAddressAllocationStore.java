package dev.kaptan.api.engine.rest.service;

import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.engine.storage.object.UidGenerator;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.net.IpFamily;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Stores Service IP allocations as user-visible IPAddress objects (KEP-1880), so that no separate
 * allocation record is written.
 */
final class IpAddressAllocationStore implements AllocationStore {

    private static final String MANAGED_BY = "ipaddress.kubernetes.io/managed-by";
    private static final String ALLOCATOR = "ipallocator";
    private static final String SERVICES = "services";

    private final ServedResource addresses;
    private final Clock clock;
    private final RandomGenerator random;

    IpAddressAllocationStore(ServedResource addresses, Clock clock, RandomGenerator random) {

        this.addresses = addresses;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public AllocationOutcome allocate(String ip, String owner) {
        return switch (addresses.write(key(ip), object(ip, owner), 0)) {
            case ConditionalWriteResult.Done done -> AllocationOutcome.ALLOCATED;
            case ConditionalWriteResult.Conflict(@Nullable StoredObject current) ->
                    current != null && owner(current.object()).equals(owner)
                            ? AllocationOutcome.ALREADY_HELD
                            : AllocationOutcome.UNAVAILABLE;
        };
    }

    /** Returns whether the cache shows the IP as allocated, without reading the store. */
    boolean isAllocatedInCache(String ip) {
        return addresses.cache().any().get(key(ip)) != null;
    }

    /**
     * Updates the cache, so that {@link #isAllocatedInCache} sees all IPs that have been released.
     */
    void catchUp() {
        addresses.cache().consistent();
    }

    @Override
    public @Nullable Allocation find(String ip) {
        StoredObject stored = addresses.read(key(ip));
        return stored == null ? null : claim(stored.object(), stored.revision());
    }

    @Override
    public void release(Allocation allocation) {
        addresses.delete(key(allocation.value()), Json.object(), allocation.revision());
    }

    @Override
    public List<Allocation> all() {
        return addresses.cache().consistent().all(addresses.prefix("")).stream()
                .map(cached -> claim(cached.tree(), cached.revision()))
                .filter(allocation -> !allocation.owner().isEmpty())
                .toList();
    }

    private String key(String ip) {
        return addresses.key("", ip);
    }

    private static Allocation claim(ObjectNode address, long revision) {
        return new Allocation(
                MetadataFields.name(address),
                owner(address),
                Json.text(address, "metadata", "creationTimestamp"),
                revision);
    }

    /**
     * Returns the Service that owns an IP, or an empty string if a user assigned the IP to
     * something else.
     */
    static String owner(ObjectNode address) {
        var parent = Json.at(address, "spec", "parentRef");
        return Json.at(address, "metadata", "labels")
                                .path(MANAGED_BY)
                                .asString("")
                                .equals(ALLOCATOR)
                        && Json.text(parent, "resource").equals(SERVICES)
                        && Json.text(parent, "group").isEmpty()
                ? Json.text(parent, "namespace") + "/" + Json.text(parent, "name")
                : "";
    }

    private ObjectNode object(String ip, String owner) {
        ObjectNode address = Json.object();
        address.put("apiVersion", addresses.kind().apiVersion()).put("kind", "IPAddress");
        address.putObject("metadata")
                .put("name", ip)
                .put("uid", UidGenerator.next(random))
                .put("creationTimestamp", MetadataFields.format(clock.instant()))
                .putObject("labels")
                .put("ipaddress.kubernetes.io/ip-family", IpFamily.of(ip).toString())
                .put(MANAGED_BY, ALLOCATOR);
        int slash = owner.indexOf('/');
        address.putObject("spec")
                .putObject("parentRef")
                .put("resource", SERVICES)
                .put("namespace", owner.substring(0, slash))
                .put("name", owner.substring(slash + 1));
        return address;
    }
}
