package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.authorization.rbac.CandidateRole;
import dev.kaptan.api.engine.authorization.rbac.GrantedRole;
import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The explanation of an authorization decision.
 *
 * @param denied whether an authorizer denies the request, so that later ones are not called
 * @param reason the deciding authorizer's reason; may be empty
 * @param allowing the roles that allow the request
 * @param nearMisses the roles that almost allow it; empty if it is allowed
 * @param candidateRoles the roles that would allow it if they were bound
 */
record AccessExplanation(
        AccessQuery query,
        boolean allowed,
        boolean denied,
        String reason,
        List<RoleMatch> allowing,
        List<RoleMatch> nearMisses,
        List<CandidateRole> candidateRoles) {

    /**
     * A role that allows or almost allows the request.
     *
     * @param rule the rule that allows it, or null
     * @param mismatch why the role does not allow it; empty if it does
     */
    record RoleMatch(GrantedRole role, @Nullable PolicyRule rule, String mismatch) {}

    AccessExplanation {
        allowing = List.copyOf(allowing);
        nearMisses = List.copyOf(nearMisses);
        candidateRoles = List.copyOf(candidateRoles);
    }

    /**
     * Returns whether the user is in {@code system:masters} and may do everything regardless of
     * roles.
     */
    boolean isMaster() {
        return query.user().groups().contains(User.MASTERS_GROUP);
    }

    /** Returns the explanation as JSON. {@code outcome} is null if admission was not run. */
    ObjectNode json(@Nullable AdmissionOutcome outcome) {
        ObjectNode json = Json.object().put("allowed", allowed);
        json.put("denied", denied).put("reason", reason);
        json.put("user", query.user().name());
        query.user().groups().forEach(json.putArray("groups")::add);
        RequestInfo request = query.request();
        ObjectNode requested = json.putObject("request").put("verb", request.verb());
        if (request.resourceRequest()) {
            requested
                    .put("group", request.apiGroup())
                    .put("resource", request.resource())
                    .put("subresource", request.subresource())
                    .put("namespace", request.namespace())
                    .put("name", request.name());
        } else {
            requested.put("path", request.path());
        }
        sources(json.putArray("allowedBy"), allowing);
        sources(json.putArray("almostAllowedBy"), nearMisses);
        ArrayNode grants = json.putArray("wouldAllow");
        if (!allowed) {
            var commands = new GrantCommands(query);
            candidateRoles.forEach(role ->
                    grants.addObject()
                            .put("role", role.name())
                            .put("roleNamespace", role.namespace())
                            .putArray("commands")
                            .add(commands.of(role)));
            ArrayNode exactly = grants.addObject().putArray("commands");
            commands.leastPrivilegeCommands().forEach(exactly::add);
        }
        if (outcome != null) {
            json.set("admission", outcome.json());
        }
        return json;
    }

    private static void sources(ArrayNode array, List<RoleMatch> sources) {
        for (RoleMatch roleMatch : sources) {
            GrantedRole role = roleMatch.role();
            ObjectNode json =
                    array.addObject()
                            .put("binding", role.binding())
                            .put("bindingNamespace", role.namespace())
                            .put("subject", role.subject())
                            .put("roleKind", role.roleKind())
                            .put("role", role.role());
            if (roleMatch.rule() != null) {
                rule(json.putObject("rule"), roleMatch.rule());
            } else {
                json.put("objection", roleMatch.mismatch());
            }
        }
    }

    private static void rule(ObjectNode json, PolicyRule rule) {
        rule.verbs().forEach(json.putArray("verbs")::add);
        if (rule.nonResourceUrls().isEmpty()) {
            rule.apiGroups().forEach(json.putArray("apiGroups")::add);
            rule.resources().forEach(json.putArray("resources")::add);
            rule.resourceNames().forEach(json.putArray("resourceNames")::add);
        } else {
            rule.nonResourceUrls().forEach(json.putArray("nonResourceURLs")::add);
        }
    }
}
