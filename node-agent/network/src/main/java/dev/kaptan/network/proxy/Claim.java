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
public record Claim(
        String id, Right right, String since, List<Element> elements, Set<Structure> structures) {

    /** Why somebody shall have a thing, the strongest reason first. */
    public enum Right {
        /** The thing means the same whoever asks for it. */
        SHARED,
        /** The API server gave it to this Service alone, or it belongs to the host. */
        GIVEN,
        /** The address of a load balancer, which its controller wrote. */
        BALANCED,
        /** Somebody who may write a Service wrote so. */
        CHOSEN
    }

    public Claim {
        elements = List.copyOf(elements);
        structures = Set.copyOf(structures);
    }

    public Claim(String id, List<Element> elements, Set<Structure> structures) {
        this(id, Right.GIVEN, "", elements, structures);
    }

    /** One element that means the same whoever asks for it. */
    public static Claim shared(Element element, Structure... structures) {
        return new Claim(
                element.set() + " " + element.key(),
                Right.SHARED,
                "",
                List.of(element),
                Set.of(structures));
    }

    Claim by(Right other) {
        return right == Right.SHARED ? this : new Claim(id, other, since, elements, structures);
    }

    Claim since(String time) {
        return right == Right.SHARED ? this : new Claim(id, right, time, elements, structures);
    }
}
