package dev.kaptan.scheduler.config;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * A topology spread constraint for Pods that define none. It selects the Pods of the same Services
 * and controller.
 *
 * @param required whether {@code whenUnsatisfiable} is {@code DoNotSchedule}
 */
public record DefaultSpreadConstraint(int maxSkew, String topologyKey, boolean required) {
    private static final List<String> TYPES = List.of("System", "List");
    private static final List<String> ACTIONS = List.of("DoNotSchedule", "ScheduleAnyway");

    /**
     * Reads the {@code defaultConstraints} of {@code PodTopologySpread}. Returns null if {@code
     * defaultingType} is {@code System}.
     */
    static @Nullable List<DefaultSpreadConstraint> read(
            ConfigObjectReader args, ConfigErrors configErrors) {
        var type = args.text("defaultingType", "System");
        var constraints =
                args.objects("defaultConstraints", each -> constraint(each, configErrors));
        if (!TYPES.contains(type)) {
            configErrors.notSupported(args.pathOf("defaultingType"), type, TYPES);
        }
        if (type.equals("System")) {
            if (!constraints.isEmpty()) {
                configErrors.invalid(
                        args.pathOf("defaultingType"),
                        type,
                        "when .defaultConstraints are not empty");
            }
            return null;
        }
        var seen = new HashSet<String>();
        for (int i = 0; i < constraints.size(); i++) {
            var each = constraints.get(i);
            var key = "{%s, %s}".formatted(each.topologyKey, ACTIONS.get(each.required ? 0 : 1));
            if (!seen.add(key)) {
                configErrors.duplicate(args.pathOf("defaultConstraints") + "[" + i + "]", key);
            }
        }
        return new ArrayList<>(constraints);
    }

    private static DefaultSpreadConstraint constraint(
            ConfigObjectReader fields, ConfigErrors configErrors) {
        int skew = fields.number("maxSkew", 0);
        if (skew <= 0) {
            configErrors.invalid(fields.pathOf("maxSkew"), skew, "not in valid range (0, inf)");
        }
        var key = fields.text("topologyKey", "");
        if (key.isEmpty()) {
            configErrors.required(fields.pathOf("topologyKey"), "can not be empty");
        }
        var action = fields.text("whenUnsatisfiable", "");
        if (action.isEmpty()) {
            configErrors.required(fields.pathOf("whenUnsatisfiable"), "can not be empty");
        } else if (!ACTIONS.contains(action)) {
            configErrors.notSupported(fields.pathOf("whenUnsatisfiable"), action, ACTIONS);
        }
        if (fields.raw("labelSelector") != null) {
            configErrors.add(
                    fields.pathOf("labelSelector")
                            + ": Forbidden: constraint must not define a selector, as they deduced"
                            + " for each pod");
        }
        return new DefaultSpreadConstraint(
                Math.max(1, skew), key, action.equals(ACTIONS.getFirst()));
    }
}
