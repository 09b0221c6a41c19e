package dev.kaptan.network.proxy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An atomic change to the nftables table.
 *
 * @param needed the chains and sets to create, in order
 * @param dropped the chains and sets to delete after the elements, in order
 */
record NftTransaction(
        List<NftObject> needed,
        List<NftElement> removed,
        List<NftElement> added,
        List<NftObject> dropped) {

    boolean isEmpty() {
        return needed.isEmpty() && removed.isEmpty() && added.isEmpty() && dropped.isEmpty();
    }

    /**
     * Splits this into two transactions to apply in order, or returns only itself if it is one
     * step. An element that gets a new value stays in one, so that a Pod is never without its
     * policy.
     */
    List<NftTransaction> halves() {
        var replacements = new LinkedHashMap<NftElement, NftElement>();
        added.forEach(each -> replacements.put(NftElement.of(each.set(), each.key()), each));
        var steps = new ArrayList<NftTransaction>();
        var replacing = new ArrayList<NftTransaction>();
        needed.forEach(each ->
                steps.add(new NftTransaction(List.of(each), List.of(), List.of(), List.of())));
        for (var old : removed) {
            var next = replacements.remove(NftElement.of(old.set(), old.key()));
            (next == null ? steps : replacing)
                    .add(
                            new NftTransaction(
                                    List.of(),
                                    List.of(old),
                                    Stream.ofNullable(next).toList(),
                                    List.of()));
        }
        steps.addAll(replacing);
        replacements.values().forEach(each -> steps.add(adding(List.of(each))));
        dropped.forEach(each ->
                steps.add(new NftTransaction(List.of(), List.of(), List.of(), List.of(each))));
        int middle = steps.size() / 2;
        return middle == 0
                ? List.of(this)
                : List.of(
                        join(steps.subList(0, middle)), join(steps.subList(middle, steps.size())));
    }

    static NftTransaction adding(List<NftElement> elements) {
        return new NftTransaction(List.of(), List.of(), elements, List.of());
    }

    private static NftTransaction join(List<NftTransaction> steps) {
        return new NftTransaction(
                steps.stream().flatMap(each -> each.needed.stream()).toList(),
                steps.stream().flatMap(each -> each.removed.stream()).toList(),
                steps.stream().flatMap(each -> each.added.stream()).toList(),
                steps.stream().flatMap(each -> each.dropped.stream()).toList());
    }

    /**
     * Returns the endpoint addresses whose UDP conntrack entries must be deleted, because an active
     * UDP flow would keep using a removed endpoint. Includes {@link ConntrackMark#NO_ENDPOINT} if a
     * UDP Service port was added.
     *
     * @param elementsOf returns the elements of the claim with a given ID
     */
    Set<String> staleEndpoints(Function<String, List<NftElement>> elementsOf) {
        var kept = flows(added).collect(Collectors.toSet());
        var lost =
                flows(removed)
                        .filter(udpMapping -> !kept.contains(udpMapping))
                        .map(UdpMapping::address);
        var found =
                added.stream()
                        .filter(NftTransaction::isUdpFrontend)
                        .map(_ -> ConntrackMark.NO_ENDPOINT);
        var detached =
                removed.stream()
                        .filter(element ->
                                element.set().equals(ServiceChain.ALIASES)
                                        && element.key().contains("udp . "))
                        .map(alias ->
                                alias.value() + alias.key().substring(alias.key().indexOf(" . ")))
                        .distinct()
                        .flatMap(id -> flows(elementsOf.apply(id)))
                        .map(UdpMapping::address);
        return Stream.of(lost, found, detached).flatMap(some -> some).collect(Collectors.toSet());
    }

    private static boolean isUdpFrontend(NftElement element) {
        return element.set().endsWith("services") && element.key().contains("udp . ");
    }

    /**
     * A UDP Service address and one of its endpoints (address and port), without the endpoint's
     * index in the map.
     */
    private record UdpMapping(String set, String frontend, String endpoint) {

        static UdpMapping of(NftElement element) {
            var key = element.key();
            return new UdpMapping(
                    element.set(), key.substring(0, key.lastIndexOf(" . ")), element.value());
        }

        String address() {
            return endpoint.substring(0, endpoint.indexOf(' '));
        }
    }

    private static Stream<UdpMapping> flows(List<NftElement> elements) {
        return elements.stream().filter(NftTransaction::isUdpEndpoint).map(UdpMapping::of);
    }

    private static boolean isUdpEndpoint(NftElement element) {
        return element.set().contains("udp_")
                || (element.set().endsWith("known") && element.key().contains("udp . "));
    }
}
