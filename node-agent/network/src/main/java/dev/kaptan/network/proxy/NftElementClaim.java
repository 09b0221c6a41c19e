package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Set;

/**
 * A request for nftables elements that only one owner can hold at a time, such as an external
 * address and port that two Services specify.
 *
 * @param id equal for competing claims
 * @param precedence the highest precedence wins
 * @param since breaks ties in favor of the oldest; an API timestamp, or empty to rank as oldest
 * @param structures the chains and sets that the elements need
 */
public record NftElementClaim(
        String id,
        Precedence precedence,
        String since,
        List<NftElement> elements,
        Set<NftObject> structures) {

    /** The basis of a claim, highest precedence first. */
    public enum Precedence {
        /** The elements are identical for all owners. */
        SHARED,
        /** Allocated to this Service by the API server, or owned by the host. */
        GIVEN,
        /** A load balancer address that its controller wrote. */
        BALANCED,
        /** Chosen by a user who can write the Service. */
        CHOSEN
    }

    public NftElementClaim {
        elements = List.copyOf(elements);
        structures = Set.copyOf(structures);
    }

    public NftElementClaim(String id, List<NftElement> elements, Set<NftObject> structures) {
        this(id, Precedence.GIVEN, "", elements, structures);
    }

    /** Creates a claim for one element that is identical for all owners. */
    public static NftElementClaim shared(NftElement element, NftObject... structures) {
        return new NftElementClaim(
                element.set() + " " + element.key(),
                Precedence.SHARED,
                "",
                List.of(element),
                Set.of(structures));
    }

    NftElementClaim withPrecedence(Precedence other) {
        return precedence == Precedence.SHARED
                ? this
                : new NftElementClaim(id, other, since, elements, structures);
    }

    NftElementClaim since(String time) {
        return precedence == Precedence.SHARED
                ? this
                : new NftElementClaim(id, precedence, time, elements, structures);
    }
}
