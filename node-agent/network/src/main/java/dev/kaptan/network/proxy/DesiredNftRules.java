package dev.kaptan.network.proxy;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks the desired nftables elements and their difference from the written table. Competing
 * {@link NftElementClaim}s are resolved by precedence, then age, then Service name. Not
 * thread-safe.
 */
final class DesiredNftRules {

    private record ElementKey(String set, String key) {}

    /**
     * The owner of an {@link NftElementClaim}, with the fields that rank it against competing
     * owners.
     */
    private record Claimant(NftElementClaim.Precedence precedence, String since, String owner) {

        static final Comparator<Claimant> ORDER =
                Comparator.comparing(Claimant::precedence)
                        .thenComparing(Claimant::since)
                        .thenComparing(Claimant::owner);

        static Claimant of(String owner, NftElementClaim claim) {
            return new Claimant(claim.precedence(), claim.since(), owner);
        }
    }

    /**
     * A claim by {@code owner} that is not applied, because {@code holder} has a winning claim with
     * the same ID.
     */
    record LostClaim(String owner, String id, String holder) {}

    private final Map<String, List<NftElementClaim>> claimsOf = new HashMap<>();
    private final Map<String, TreeMap<Claimant, NftElementClaim>> claimants = new HashMap<>();

    /** The IDs of contested claims on external IPs and load balancer IPs. */
    private final Set<String> contested = new HashSet<>();

    private final Map<ElementKey, NftElement> desired = new HashMap<>();

    /**
     * The keys changed since the last transaction, each with the element that the kernel still has,
     * or null.
     */
    private final Map<ElementKey, @Nullable NftElement> touched = new LinkedHashMap<>();

    /** The number of claims that need each chain or set. */
    private final Map<NftObject, Integer> referenceCounts = new HashMap<>();

    private final Set<NftObject> written = new HashSet<>();
    private final Set<NftObject> changed = new HashSet<>();

    /** Replaces a Service's claims. Pass an empty list for a deleted Service. */
    void replace(String service, List<NftElementClaim> claims) {
        var before = byId(claimsOf.getOrDefault(service, List.of()));
        var after = byId(claims);
        var ids = new HashSet<>(before.keySet());
        ids.addAll(after.keySet());
        ids.forEach(id -> replace(id, service, before.get(id), after.get(id)));
        if (claims.isEmpty()) {
            claimsOf.remove(service);
        } else {
            claimsOf.put(service, List.copyOf(after.values()));
        }
    }

    private static Map<String, NftElementClaim> byId(List<NftElementClaim> claims) {
        var byId = new HashMap<String, NftElementClaim>();
        claims.forEach(claim -> byId.putIfAbsent(claim.id(), claim));
        return byId;
    }

    private void replace(
            String id,
            String service,
            @Nullable NftElementClaim earlier,
            @Nullable NftElementClaim claim) {
        var all = claimants.computeIfAbsent(id, absent -> new TreeMap<>(Claimant.ORDER));
        var before = all.isEmpty() ? null : all.firstEntry().getValue();
        if (earlier != null) {
            all.remove(Claimant.of(service, earlier));
        }
        if (claim != null) {
            all.put(Claimant.of(service, claim), claim);
        }
        var after = all.isEmpty() ? null : all.firstEntry().getValue();
        if (after == null) {
            claimants.remove(id);
        }
        if (all.size() > 1 && isUserRequested(all.lastKey())) {
            contested.add(id);
        } else {
            contested.remove(id);
        }
        if (before != after && (before == null || !before.equals(after))) {
            elements(before).forEach(element -> put(element, null));
            elements(after).forEach(element -> put(element, element));
            count(after, 1);
            count(before, -1);
        }
    }

    private static boolean isUserRequested(Claimant claimant) {
        return claimant.precedence().compareTo(NftElementClaim.Precedence.BALANCED) >= 0;
    }

    /** Returns the claims on external IPs and load balancer IPs that lost to another owner. */
    List<LostClaim> lostClaims() {
        return contested.stream()
                .flatMap(id -> {
                    var all = claimants.getOrDefault(id, new TreeMap<>(Claimant.ORDER)).keySet();
                    return all.stream()
                            .skip(1)
                            .filter(DesiredNftRules::isUserRequested)
                            .map(each ->
                                    new LostClaim(each.owner(), id, all.iterator().next().owner()));
                })
                .toList();
    }

    /**
     * Returns the owner of the winning claim with this ID, or null if there is no claim or it has
     * no elements.
     */
    @Nullable String holder(String id) {
        var all = claimants.get(id);
        return all == null || all.firstEntry().getValue().elements().isEmpty()
                ? null
                : all.firstKey().owner();
    }

    /** Returns the elements of the winning claim, or an empty list if there is none. */
    List<NftElement> elementsOf(String id) {
        var all = claimants.get(id);
        return all == null ? List.of() : all.firstEntry().getValue().elements();
    }

    List<String> keysOf(String set) {
        return desired.keySet().stream()
                .filter(each -> each.set().equals(set))
                .map(ElementKey::key)
                .toList();
    }

    private static List<NftElement> elements(@Nullable NftElementClaim claim) {
        return claim == null ? List.of() : claim.elements();
    }

    private void put(NftElement nftElement, @Nullable NftElement element) {
        var at = new ElementKey(nftElement.set(), nftElement.key());
        var before = element == null ? desired.remove(at) : desired.put(at, element);
        if (!touched.containsKey(at)) {
            touched.put(at, before);
        }
    }

    private void count(@Nullable NftElementClaim claim, int change) {
        if (claim != null) {
            for (var nftObject : claim.structures()) {
                referenceCounts.merge(nftObject, change, Integer::sum);
                changed.add(nftObject);
            }
        }
    }

    /** Returns the changes since the last call as a transaction, which the caller must apply. */
    NftTransaction drainChanges() {
        var removed = new ArrayList<NftElement>();
        var added = new ArrayList<NftElement>();
        touched.forEach((elementKey, before) -> {
            var now = desired.get(elementKey);
            if (before != null && !before.equals(now)) {
                removed.add(before);
            }
            if (now != null && !now.equals(before)) {
                added.add(now);
            }
        });
        return transaction(removed, added);
    }

    /** Returns the whole desired table, for when the kernel's state is unknown. */
    NftTransaction fullTransaction() {
        written.clear();
        changed.addAll(referenceCounts.keySet());
        return transaction(List.of(), List.copyOf(desired.values()));
    }

    private NftTransaction transaction(List<NftElement> removed, List<NftElement> added) {
        var needed = new ArrayList<NftObject>();
        var dropped = new ArrayList<NftObject>();
        for (var nftObject : changed) {
            if (referenceCounts.getOrDefault(nftObject, 0) > 0) {
                if (written.add(nftObject)) {
                    needed.add(nftObject);
                }
            } else {
                referenceCounts.remove(nftObject);
                if (written.remove(nftObject)) {
                    dropped.add(nftObject);
                }
            }
        }
        needed.sort(NftObject.ORDER);
        dropped.sort(NftObject.ORDER.reversed());
        changed.clear();
        touched.clear();
        return new NftTransaction(needed, removed, added, dropped);
    }
}
