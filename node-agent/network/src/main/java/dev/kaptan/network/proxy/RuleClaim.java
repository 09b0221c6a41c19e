package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Set;

/**
 * Elements of the table that one Service has at a time, though several may ask for them: two
 * Services can have the same external address and port.
 *
 * @param id equal for claims of the same thing
 * @param right the strongest one wins
 * @param since of equal rights the oldest wins; a timestamp of the API, or empty for always
 * @param structures that the elements need
 */
public record RuleClaim(
        String id, Precedence right, String since, List<NftElement> elements, Set<NftObject> structures) {

    /** Why somebody shall have a thing, the strongest reason first. */
    public enum Precedence {
        /** The thing means the same whoever asks for it. */
        SHARED,
        /** The API server gave it to this Service alone, or it belongs to the host. */
        GIVEN,
        /** The address of a load balancer, which its controller wrote. */
        BALANCED,
        /** Somebody who may write a Service wrote so. */
        CHOSEN
    }

    public RuleClaim {
        elements = List.copyOf(elements);
        structures = Set.copyOf(structures);
    }

    public RuleClaim(String id, List<NftElement> elements, Set<NftObject> structures) {
        this(id, Precedence.GIVEN, "", elements, structures);
    }

    /** One element that means the same whoever asks for it. */
    public static RuleClaim shared(NftElement element, NftObject... structures) {
        return new RuleClaim(
                element.set() + " " + element.key(),
                Precedence.SHARED,
                "",
                List.of(element),
                Set.of(structures));
    }

    RuleClaim by(Precedence other) {
        return right == Precedence.SHARED ? this : new RuleClaim(id, other, since, elements, structures);
    }

    RuleClaim since(String time) {
        return right == Precedence.SHARED ? this : new RuleClaim(id, right, time, elements, structures);
    }
}
