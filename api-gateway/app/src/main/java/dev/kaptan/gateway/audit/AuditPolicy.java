package dev.kaptan.gateway.audit;

import dev.kaptan.api.engine.auth.User;
import dev.kaptan.api.engine.request.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Upstream's {@code audit.k8s.io/v1 Policy}: the first rule that matches a request counts. */
record AuditPolicy(List<AuditRule> rules, Set<Stage> omitStages, boolean omitManagedFields) {

    private static final Decision NOTHING = new Decision(Level.NONE, Set.of(), false);

    AuditPolicy {
        rules = List.copyOf(rules);
        omitStages = Set.copyOf(omitStages);
    }

    /**
     * What is written down of a request.
     *
     * @param omitted stages without an event
     */
    record Decision(Level level, Set<Stage> omitted, boolean omitManagedFields) {
        Decision {
            omitted = Set.copyOf(omitted);
        }
    }

    /**
     * @param user null where authentication failed
     */
    Decision decide(@Nullable User user, RequestInfo request) {
        for (AuditRule rule : rules) {
            if (rule.matches(user, request)) {
                Set<Stage> omitted = EnumSet.noneOf(Stage.class);
                omitted.addAll(omitStages);
                omitted.addAll(rule.omitStages());
                Boolean own = rule.omitManagedFields();
                return new Decision(rule.level(), omitted, own == null ? omitManagedFields : own);
            }
        }
        return NOTHING;
    }
}
