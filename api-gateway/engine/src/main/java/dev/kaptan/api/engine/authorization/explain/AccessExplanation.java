package dev.kaptan.api.engine.authorization.explain;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.rbac.CandidateRole;
import dev.kaptan.api.engine.authorization.rbac.GrantedRole;
import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The answer to a question.
 *
 * @param denied whether an authorizer denies it, so that later ones are not asked
 * @param reason of the authorizer that decided; may be empty
 * @param allowing the roles that allow it
 * @param close those that almost do; none where it is allowed
 * @param offers roles that would allow it if they were bound
 */
record AccessExplanation(
        AccessQuery question,
        boolean allowed,
        boolean denied,
        String reason,
        List<RoleMatch> allowing,
        List<RoleMatch> close,
        List<CandidateRole> offers) {

    /**
     * @param rule that allows it; null where none does
     * @param objection what keeps the role from allowing it; empty where it does
     */
    record RoleMatch(GrantedRole role, @Nullable PolicyRule rule, String objection) {}

    AccessExplanation {
        allowing = List.copyOf(allowing);
        close = List.copyOf(close);
        offers = List.copyOf(offers);
    }

    /** Whether the user may do everything, whatever roles say. */
    boolean ofMaster() {
        return question.user().groups().contains(User.MASTERS_GROUP);
    }

    /**
     * @param outcome null where admission was not asked
     */
    ObjectNode json(@Nullable AdmissionOutcome outcome) {
        ObjectNode json = Json.object().put("allowed", allowed);
        json.put("denied", denied).put("reason", reason);
        json.put("user", question.user().name());
        question.user().groups().forEach(json.putArray("groups")::add);
        RequestInfo request = question.request();
        ObjectNode asked = json.putObject("request").put("verb", request.verb());
        if (request.resourceRequest()) {
            asked.put("group", request.apiGroup())
                    .put("resource", request.resource())
                    .put("subresource", request.subresource())
                    .put("namespace", request.namespace())
                    .put("name", request.name());
        } else {
            asked.put("path", request.path());
        }
        sources(json.putArray("allowedBy"), allowing);
        sources(json.putArray("almostAllowedBy"), close);
        ArrayNode grants = json.putArray("wouldAllow");
        if (!allowed) {
            var commands = new GrantCommands(question);
            offers.forEach(role ->
                    grants.addObject()
                            .put("role", role.name())
                            .put("roleNamespace", role.namespace())
                            .putArray("commands")
                            .add(commands.of(role)));
            ArrayNode exactly = grants.addObject().putArray("commands");
            commands.exactly().forEach(exactly::add);
        }
        if (outcome != null) {
            json.set("admission", outcome.json());
        }
        return json;
    }

    private static void sources(ArrayNode array, List<RoleMatch> sources) {
        for (RoleMatch source : sources) {
            GrantedRole role = source.role();
            ObjectNode json =
                    array.addObject()
                            .put("binding", role.binding())
                            .put("bindingNamespace", role.namespace())
                            .put("subject", role.subject())
                            .put("roleKind", role.roleKind())
                            .put("role", role.role());
            if (source.rule() != null) {
                rule(json.putObject("rule"), source.rule());
            } else {
                json.put("objection", source.objection());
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
