package dev.kaptan.differential.generated;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * One write of an update sequence.
 *
 * @param change the edits; without any, a method that sends the manifest reverts it to the example
 */
record UpdateStep(Method method, Case change) {

    /** How a client sends a change. */
    enum Method {
        /** Reads the object, edits it and sends it with PUT, to the subresource of the case. */
        EDIT,
        /** Sends the edited manifest, which lacks defaults and allocated values, with PUT. */
        REPLACE,
        MERGE,
        STRATEGIC_MERGE,
        APPLY,
        /** Applies the manifest as another field manager, and takes over conflicting fields. */
        FORCE,
        /** Deletes the object, which a finalizer keeps for the steps that follow. */
        DELETE
    }

    private static final int REVERT_ONE_IN = 6;
    private static final int DELETE_ONE_IN = 25;
    private static final Case NO_CHANGE = new Case(Case.UPDATE, List.of());

    /** Picks one of the cases, and a method that can send it. */
    static UpdateStep random(List<Case> cases, RandomGenerator random) {
        if (random.nextInt(DELETE_ONE_IN) == 0) {
            return new UpdateStep(Method.DELETE, NO_CHANGE);
        }
        var method = Method.values()[random.nextInt(Method.DELETE.ordinal())];
        var change =
                random.nextInt(REVERT_ONE_IN) == 0
                        ? NO_CHANGE
                        : cases.get(random.nextInt(cases.size()));
        return switch (change.operation()) {
            case Case.CREATE, Case.UPDATE ->
                    new UpdateStep(method, new Case(Case.UPDATE, change.edits()));
            default -> new UpdateStep(Method.EDIT, change);
        };
    }

    static UpdateStep of(JsonNode json) {
        return new UpdateStep(Method.valueOf(json.get("method").asString()), Case.of(json));
    }

    ObjectNode toJson() {
        return change.toJson().put("method", method.name());
    }

    @Override
    public String toString() {
        return method.name().toLowerCase(Locale.ROOT) + ": " + change;
    }
}
