package dev.kaptan.scheduler.config;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * A topology spread constraint for Pods that have none of their own; it counts the Pods of the same
 * owner.
 *
 * @param required whether Pods wait rather than violate it
 */
public record DefaultSpreadConstraint(int maxSkew, String topologyKey, boolean required) {
    private static final List<String> TYPES = List.of("System", "List");
    private static final List<String> ACTIONS = List.of("DoNotSchedule", "ScheduleAnyway");

    /** Null where upstream's own defaults count. */
    static @Nullable List<DefaultSpreadConstraint> read(ConfigFields args, ConfigErrors problems) {
        var type = args.text("defaultingType", "System");
        var constraints = args.objects("defaultConstraints", each -> constraint(each, problems));
        if (!TYPES.contains(type)) {
            problems.notSupported(args.at("defaultingType"), type, TYPES);
        }
        if (type.equals("System")) {
            if (!constraints.isEmpty()) {
                problems.invalid(
                        args.at("defaultingType"), type, "when .defaultConstraints are not empty");
            }
            return null;
        }
        var seen = new HashSet<String>();
        for (int i = 0; i < constraints.size(); i++) {
            var each = constraints.get(i);
            var key = "{%s, %s}".formatted(each.topologyKey, ACTIONS.get(each.required ? 0 : 1));
            if (!seen.add(key)) {
                problems.duplicate(args.at("defaultConstraints") + "[" + i + "]", key);
            }
        }
        return new ArrayList<>(constraints);
    }

    private static DefaultSpreadConstraint constraint(ConfigFields fields, ConfigErrors problems) {
        int skew = fields.number("maxSkew", 0);
        if (skew <= 0) {
            problems.invalid(fields.at("maxSkew"), skew, "not in valid range (0, inf)");
        }
        var key = fields.text("topologyKey", "");
        if (key.isEmpty()) {
            problems.required(fields.at("topologyKey"), "can not be empty");
        }
        var action = fields.text("whenUnsatisfiable", "");
        if (action.isEmpty()) {
            problems.required(fields.at("whenUnsatisfiable"), "can not be empty");
        } else if (!ACTIONS.contains(action)) {
            problems.notSupported(fields.at("whenUnsatisfiable"), action, ACTIONS);
        }
        if (fields.raw("labelSelector") != null) {
            problems.add(
                    fields.at("labelSelector")
                            + ": Forbidden: constraint must not define a selector, as they deduced"
                            + " for each pod");
        }
        return new DefaultSpreadConstraint(Math.max(1, skew), key, action.equals(ACTIONS.getFirst()));
    }
}
