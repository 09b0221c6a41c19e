package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A step from one state of the table to the next, which the kernel takes as a whole.
 *
 * @param needed structures that are new, in the order in which they are made
 * @param dropped structures that go after the elements, in that order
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
     * The endpoints that lose UDP flows: unlike a TCP connection a flow has no end at which its client would be led to another endpoint. Where a Service is new, {@link ConntrackMark#NOBODY} loses flows to it.
     * @param elementsOf the elements of the claim with an id
     */
    Set<String> abandoned(Function<String, List<NftElement>> elementsOf) {
        var kept = flows(added).collect(Collectors.toSet());
        var lost = flows(removed).filter(flow -> !kept.contains(flow)).map(UdpMapping::address);
        var found = added.stream().filter(NftTransaction::leadsDatagrams).map(_ -> ConntrackMark.NOBODY);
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

    private static boolean leadsDatagrams(NftElement element) {
        return element.set().endsWith("services") && element.key().contains("udp . ");
    }

    /** What leads from a Service's address to that of an endpoint, in whichever slot. */
    private record UdpMapping(String set, String frontend, String address) {

        static UdpMapping of(NftElement element) {
            var key = element.key();
            return new UdpMapping(
                    element.set(),
                    key.substring(0, key.lastIndexOf(" . ")),
                    element.value().substring(0, element.value().indexOf(' ')));
        }
    }

    private static Stream<UdpMapping> flows(List<NftElement> elements) {
        return elements.stream().filter(NftTransaction::leadsFlows).map(UdpMapping::of);
    }

    private static boolean leadsFlows(NftElement element) {
        return element.set().contains("udp_")
                || (element.set().endsWith("known") && element.key().contains("udp . "));
    }
}
