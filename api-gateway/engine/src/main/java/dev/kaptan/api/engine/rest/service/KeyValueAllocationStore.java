package dev.kaptan.api.engine.rest.service;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Allocations stored as internal keys, which are not visible through the API. */
final class KeyValueAllocationStore implements AllocationStore {

    private final KeyValueStore store;
    private final String prefix;
    private final Clock clock;

    KeyValueAllocationStore(KeyValueStore store, String prefix, Clock clock) {
        this.store = store;
        this.prefix = prefix;
        this.clock = clock;
    }

    @Override
    public AllocationOutcome allocate(String value, String owner) {
        ObjectNode claim = Json.object();
        claim.put("owner", owner).put("since", MetadataFields.format(clock.instant()));
        return switch (store.put(prefix + value, Json.bytes(claim), 0)) {
            case WriteOutcome.Done done -> AllocationOutcome.ALLOCATED;
            case WriteOutcome.Conflict(@Nullable Entry current) ->
                    current != null && claim(current).owner().equals(owner)
                            ? AllocationOutcome.ALREADY_HELD
                            : AllocationOutcome.UNAVAILABLE;
        };
    }

    @Override
    public @Nullable Allocation find(String value) {
        Entry entry = store.get(prefix + value);
        return entry == null ? null : claim(entry);
    }

    @Override
    public void release(Allocation allocation) {
        store.delete(prefix + allocation.value(), allocation.revision());
    }

    @Override
    public List<Allocation> all() {
        var allocationStore = new ArrayList<Allocation>();
        store.list(prefix, null, 0, 0)
                .entries()
                .forEach(entry -> allocationStore.add(claim(entry)));
        return allocationStore;
    }

    private Allocation claim(Entry entry) {
        ObjectNode claim = Json.parseObject(entry.value());
        return new Allocation(
                entry.key().substring(prefix.length()),
                Json.text(claim, "owner"),
                Json.text(claim, "since"),
                entry.modRevision());
    }
}
