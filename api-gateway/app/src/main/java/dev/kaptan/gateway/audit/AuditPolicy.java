package dev.kaptan.gateway.audit;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Upstream's {@code audit.k8s.io/v1 Policy}. The first rule that matches a request applies. */
record AuditPolicy(List<AuditRule> rules, Set<AuditStage> omitStages, boolean omitManagedFields) {

    private static final RequestAuditConfig NOT_AUDITED =
            new RequestAuditConfig(AuditLevel.NONE, Set.of(), false);

    AuditPolicy {
        rules = List.copyOf(rules);
        omitStages = Set.copyOf(omitStages);
    }

    /**
     * How one request is audited.
     *
     * @param omitted the stages that produce no event
     */
    record RequestAuditConfig(
            AuditLevel level, Set<AuditStage> omitted, boolean omitManagedFields) {
        RequestAuditConfig {
            omitted = Set.copyOf(omitted);
        }
    }

    /** Returns how to audit a request. The user is null if authentication failed. */
    RequestAuditConfig decide(@Nullable User user, RequestInfo request) {
        for (AuditRule rule : rules) {
            if (rule.matches(user, request)) {
                Set<AuditStage> omitted = EnumSet.noneOf(AuditStage.class);
                omitted.addAll(omitStages);
                omitted.addAll(rule.omitStages());
                Boolean own = rule.omitManagedFields();
                return new RequestAuditConfig(
                        rule.level(), omitted, own == null ? omitManagedFields : own);
            }
        }
        return NOT_AUDITED;
    }
}
