package dev.kaptan.api.engine.service;

import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.object.Uids;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Stored;
import dev.kaptan.api.engine.resource.Written;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Addresses of Services. The claim is the IPAddress object that users see (KEP-1880), so that it
 * costs no write of its own.
 */
final class AddressClaims implements Claims {

    private static final String MANAGED_BY = "ipaddress.kubernetes.io/managed-by";
    private static final String ALLOCATOR = "ipallocator";
    private static final String SERVICES = "services";

    private final Resource addresses;
    private final EarlierClaims earlier;
    private final Clock clock;
    private final RandomGenerator random;

    AddressClaims(Resource addresses, EarlierClaims earlier, Clock clock, RandomGenerator random) {
        this.addresses = addresses;
        this.earlier = earlier;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public Answer take(String ip, String owner) {
        return switch (addresses.write(key(ip), object(ip, owner), 0)) {
            case Written.Done(Stored done) -> {
                if (earlier.take(ip, owner)) {
                    yield Answer.TAKEN;
                }
                release(claim(done.object(), done.revision()));
                yield Answer.REFUSED;
            }
            case Written.Conflict(@Nullable Stored current) ->
                    current != null && owner(current.object()).equals(owner)
                            ? Answer.HELD
                            : Answer.REFUSED;
        };
    }

    /** Whether somebody had the address a moment ago, without a question to the store. */
    boolean seemsTaken(String ip) {
        return addresses.cache().any().get(key(ip)) != null;
    }

    /** Lets {@link #seemsTaken} know of every address that is free by now. */
    void catchUp() {
        addresses.cache().consistent();
    }

    @Override
    public @Nullable Claim find(String ip) {
        Stored stored = addresses.read(key(ip));
        return stored == null ? null : claim(stored.object(), stored.revision());
    }

    @Override
    public void release(Claim claim) {
        addresses.delete(key(claim.thing()), Json.object(), claim.revision());
        earlier.release(claim.thing(), claim.owner());
    }

    @Override
    public List<Claim> all() {
        return addresses.cache().consistent().all(addresses.prefix("")).stream()
                .map(cached -> claim(cached.tree(), cached.revision()))
                .filter(claim -> !claim.owner().isEmpty())
                .toList();
    }

    private String key(String ip) {
        return addresses.key("", ip);
    }

    private static Claim claim(ObjectNode address, long revision) {
        return new Claim(
                Meta.name(address),
                owner(address),
                Json.text(address, "metadata", "creationTimestamp"),
                revision);
    }

    /** The Service that has an address; empty where users gave the address to something else. */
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
                .put("uid", Uids.next(random))
                .put("creationTimestamp", Meta.format(clock.instant()))
                .putObject("labels")
                .put("ipaddress.kubernetes.io/ip-family", ip.contains(":") ? "IPv6" : "IPv4")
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
