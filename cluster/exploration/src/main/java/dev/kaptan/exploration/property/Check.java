package dev.kaptan.exploration.property;

import java.util.function.Supplier;

/**
 * One test of a property.
 *
 * @param id starts with the property's ID, and is the same in every exploration of an operator
 * @param body performs the runs
 */
public record Check(String id, Supplier<Outcome> body) {

    static Check of(Property property, String name, Supplier<Outcome> body) {
        return new Check(property.id() + ":" + name, body);
    }
}
