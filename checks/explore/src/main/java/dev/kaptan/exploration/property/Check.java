package dev.kaptan.exploration.property;

import java.util.function.Function;

/** One test of a property, as a query to the judge. */
public final class Check {
    private final Property property;
    private final String id;
    private final String replay;
    final Function<Scenarios, Outcome> rule;

    Check(Property property, String name, Function<Scenarios, Outcome> rule) {
        this(property, name, property.id() + ":" + name, rule);
    }

    Check(Property property, String name, String replay, Function<Scenarios, Outcome> rule) {
        this.property = property;
        id = property.id() + ":" + name;
        this.replay = replay;
        this.rule = rule;
    }

    public Property property() {
        return property;
    }

    /**
     * Returns an ID that starts with the property's, and is the same in every exploration of an
     * operator.
     */
    public String id() {
        return id;
    }

    /**
     * Returns the ID of the check or property that shows the outcome again; empty if no single one
     * does.
     */
    public String replay() {
        return replay;
    }
}
