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
 * The elements that the table shall have, and which of them it lacks. Of several Services that
 * claim the same thing the one with the strongest right has it, then the oldest, then the first by
 * name. Not thread-safe.
 */
final class DesiredRules {

    private record ElementKey(String set, String key) {}

    /** Who claims a thing. */
    private record Claimant(RuleClaim.Precedence right, String since, String owner) {

        static final Comparator<Claimant> ORDER =
                Comparator.comparing(Claimant::right)
                        .thenComparing(Claimant::since)
                        .thenComparing(Claimant::owner);

        static Claimant of(String owner, RuleClaim claim) {
            return new Claimant(claim.right(), claim.since(), owner);
        }
    }

    /** A thing that its owner has asked for, and somebody else has. */
    record LostClaim(String owner, String id, String holder) {}

    private final Map<String, List<RuleClaim>> claimsOf = new HashMap<>();
    private final Map<String, TreeMap<Claimant, RuleClaim>> claimants = new HashMap<>();

    /** Things that users want for a Service, and another one has or wants. */
    private final Set<String> contested = new HashSet<>();

    private final Map<ElementKey, NftElement> wanted = new HashMap<>();

    /** What the table had before, for every place that was touched since the last transaction. */
    private final Map<ElementKey, @Nullable NftElement> touched = new LinkedHashMap<>();

    /** How many claims need a structure. */
    private final Map<NftObject, Integer> users = new HashMap<>();

    private final Set<NftObject> written = new HashSet<>();
    private final Set<NftObject> changed = new HashSet<>();

    /** Replaces what a Service claims; no claims where it is gone. */
    void replace(String service, List<RuleClaim> claims) {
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

    private static Map<String, RuleClaim> byId(List<RuleClaim> claims) {
        var byId = new HashMap<String, RuleClaim>();
        claims.forEach(claim -> byId.putIfAbsent(claim.id(), claim));
        return byId;
    }

    private void replace(
            String id, String service, @Nullable RuleClaim earlier, @Nullable RuleClaim claim) {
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
        if (all.size() > 1 && isWish(all.lastKey())) {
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

    private static boolean isWish(Claimant claimant) {
        return claimant.right().compareTo(RuleClaim.Precedence.BALANCED) >= 0;
    }

    /** What Services do not have though their users want it. */
    List<LostClaim> lost() {
        return contested.stream()
                .flatMap(id -> {
                    var all = claimants.getOrDefault(id, new TreeMap<>(Claimant.ORDER)).keySet();
                    return all.stream()
                            .skip(1)
                            .filter(DesiredRules::isWish)
                            .map(each -> new LostClaim(each.owner(), id, all.iterator().next().owner()));
                })
                .toList();
    }

    /**
     * Whose elements a thing has; null if nobody claims it, or one that only keeps it from others.
     */
    @Nullable String holder(String id) {
        var all = claimants.get(id);
        return all == null || all.firstEntry().getValue().elements().isEmpty()
                ? null
                : all.firstKey().owner();
    }

    /** The elements of the claim that has a thing; none if nobody claims it. */
    List<NftElement> elementsOf(String id) {
        var all = claimants.get(id);
        return all == null ? List.of() : all.firstEntry().getValue().elements();
    }

    private static List<NftElement> elements(@Nullable RuleClaim claim) {
        return claim == null ? List.of() : claim.elements();
    }

    private void put(NftElement place, @Nullable NftElement element) {
        var at = new ElementKey(place.set(), place.key());
        var before = element == null ? wanted.remove(at) : wanted.put(at, element);
        if (!touched.containsKey(at)) {
            touched.put(at, before);
        }
    }

    private void count(@Nullable RuleClaim claim, int change) {
        if (claim != null) {
            for (var structure : claim.structures()) {
                users.merge(structure, change, Integer::sum);
                changed.add(structure);
            }
        }
    }

    /** Everything that changed since the last call; the table has it from then on. */
    NftTransaction change() {
        var removed = new ArrayList<NftElement>();
        var added = new ArrayList<NftElement>();
        touched.forEach((place, before) -> {
            var now = wanted.get(place);
            if (before != null && !before.equals(now)) {
                removed.add(before);
            }
            if (now != null && !now.equals(before)) {
                added.add(now);
            }
        });
        return transaction(removed, added);
    }

    /** The whole table, where nothing is known of what it has. */
    NftTransaction everything() {
        written.clear();
        changed.addAll(users.keySet());
        return transaction(List.of(), List.copyOf(wanted.values()));
    }

    private NftTransaction transaction(List<NftElement> removed, List<NftElement> added) {
        var needed = new ArrayList<NftObject>();
        var dropped = new ArrayList<NftObject>();
        for (var structure : changed) {
            if (users.getOrDefault(structure, 0) > 0) {
                if (written.add(structure)) {
                    needed.add(structure);
                }
            } else {
                users.remove(structure);
                if (written.remove(structure)) {
                    dropped.add(structure);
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
