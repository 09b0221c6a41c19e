package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Set;

/**
 * A request to add nftables elements that only one owner can hold at a time. For example, two
 * Services may specify the same external IP and port.
 *
 * @param id identifies what is claimed; claims with the same ID compete
 * @param precedence decides between competing claims
 * @param since an API timestamp that breaks ties in favor of the oldest claim; empty ranks as
 *     oldest
 * @param structures the chains and sets that the elements need
 */
public record NftElementClaim(
        String id,
        Precedence precedence,
        String since,
        List<NftElement> elements,
        Set<NftObject> structures) {

    /** Decides which of several competing claims wins. Earlier constants win over later ones. */
    public enum Precedence {
        /** All owners request identical elements, so they do not conflict. */
        SHARED,
        /**
         * An address or port that the API server allocated to the Service, or that the host owns.
         */
        GIVEN,
        /** An address that a load balancer controller wrote to the Service's status. */
        BALANCED,
        /** An address that a user set in the Service's {@code spec.externalIPs}. */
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

    /** Returns a claim that is not older than the time. */
    NftElementClaim since(String time) {
        return precedence == Precedence.SHARED || time.compareTo(since) <= 0
                ? this
                : new NftElementClaim(id, precedence, time, elements, structures);
    }
}
