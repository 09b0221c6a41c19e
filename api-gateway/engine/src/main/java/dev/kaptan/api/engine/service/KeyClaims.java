package dev.kaptan.api.engine.service;

import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.store.KeyValueStore;
import dev.kaptan.api.engine.store.KeyValueStore.Entry;
import dev.kaptan.api.engine.store.KeyValueStore.Outcome;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Claims that only servers see. */
final class KeyClaims implements Claims {

    private final KeyValueStore store;
    private final String prefix;
    private final Clock clock;

    KeyClaims(KeyValueStore store, String prefix, Clock clock) {
        this.store = store;
        this.prefix = prefix;
        this.clock = clock;
    }

    @Override
    public Answer take(String thing, String owner) {
        ObjectNode claim = Json.object();
        claim.put("owner", owner).put("since", Meta.format(clock.instant()));
        return switch (store.put(prefix + thing, Json.bytes(claim), 0)) {
            case Outcome.Done done -> Answer.TAKEN;
            case Outcome.Conflict(@Nullable Entry current) ->
                    current != null && claim(current).owner().equals(owner)
                            ? Answer.HELD
                            : Answer.REFUSED;
        };
    }

    @Override
    public @Nullable Claim find(String thing) {
        Entry entry = store.get(prefix + thing);
        return entry == null ? null : claim(entry);
    }

    @Override
    public void release(Claim claim) {
        store.delete(prefix + claim.thing(), claim.revision());
    }

    @Override
    public List<Claim> all() {
        var claims = new ArrayList<Claim>();
        store.list(prefix, null, 0, 0).entries().forEach(entry -> claims.add(claim(entry)));
        return claims;
    }

    boolean isEmpty() {
        return store.list(prefix, null, 1, 0).entries().isEmpty();
    }

    private Claim claim(Entry entry) {
        ObjectNode claim = Json.parseObject(entry.value());
        return new Claim(
                entry.key().substring(prefix.length()),
                Json.text(claim, "owner"),
                Json.text(claim, "since"),
                entry.modRevision());
    }
}
