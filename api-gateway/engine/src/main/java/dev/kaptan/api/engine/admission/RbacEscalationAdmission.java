package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.authorization.rbac.RbacAuthorizer;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping">Prevents
 * privilege escalation</a>. To write a role, a user must hold all its permissions or have the verb
 * {@code escalate}. To bind a role, a user must hold all its permissions or have the verb {@code
 * bind}.
 */
public final class RbacEscalationAdmission implements ValidatingAdmissionPlugin {

    /**
     * Metadata fields that can change without an escalation check, because the garbage collector
     * updates them without holding the role's permissions.
     */
    private static final List<String> COLLECTOR_FIELDS =
            List.of("ownerReferences", "finalizers", "managedFields");

    private static final String GROUP = "rbac.authorization.k8s.io";

    private final RbacAuthorizer authorizer;

    public RbacEscalationAdmission(RbacAuthorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        ObjectNode object = request.object();
        if (!request.served().kind().group().equals(GROUP)
                || object == null
                || request.user().groups().contains(User.MASTERS_GROUP)
                || changesForCollectorOnly(object, request.oldObject())) {
            return;
        }
        switch (request.served().kind().kind()) {
            case "Role", "ClusterRole" -> checkRole(request, object);
            case "RoleBinding", "ClusterRoleBinding" -> checkBinding(request, object);
            default -> {}
        }
    }

    private static boolean changesForCollectorOnly(ObjectNode object, @Nullable ObjectNode old) {
        return old != null && withoutCollectorFields(object).equals(withoutCollectorFields(old));
    }

    private static ObjectNode withoutCollectorFields(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(COLLECTOR_FIELDS);
        }
        return copy;
    }

    /**
     * Requires the user to have the {@code escalate} verb or to hold all of the role's permissions.
     * This also applies to label changes, which can aggregate the role into another.
     */
    private void checkRole(AdmissionAttributes request, ObjectNode role) {
        String plural = request.served().kind().plural();
        String name = request.operation() == Operation.CREATE ? "" : request.name();
        if (isAllowed(request, "escalate", plural, name)) {
            return;
        }
        requireHeld(request, PolicyRule.all(role));
        if (role.has("aggregationRule") || aggregated(request.oldObject())) {
            requireHeld(request, aggregatedRules(request));
            requireAggregation(request, role);
        }
    }

    private static boolean aggregated(@Nullable ObjectNode role) {
        return role != null && role.has("aggregationRule");
    }

    private List<PolicyRule> aggregatedRules(AdmissionAttributes request) {
        List<PolicyRule> rules = authorizer.rulesOfRole("", "ClusterRole", request.name());
        return rules == null ? List.of() : rules;
    }

    /**
     * Requires cluster-admin permissions to change {@code aggregationRule}, which can select any
     * rule.
     */
    private void requireAggregation(AdmissionAttributes request, ObjectNode role) {
        ObjectNode old = request.oldObject();
        boolean same =
                old != null && old.path("aggregationRule").equals(role.path("aggregationRule"));
        if (!same && !rejection(request, RbacAuthorizer.EVERYTHING).isEmpty()) {
            throw request.forbidden(
                    "must have cluster-admin privileges to use the aggregationRule");
        }
    }

    private void checkBinding(AdmissionAttributes request, ObjectNode binding) {
        JsonNode role = binding.path("roleRef");
        String kind = role.path("kind").asString("");
        String name = role.path("name").asString("");
        String plural = kind.equals("ClusterRole") ? "clusterroles" : "roles";
        if (isAllowed(request, "bind", plural, name)) {
            return;
        }
        List<PolicyRule> rules = authorizer.rulesOfRole(request.namespace(), kind, name);
        if (rules == null) {
            throw ApiException.notFound(GROUP, plural, name);
        }
        requireHeld(request, rules);
    }

    private boolean isAllowed(
            AdmissionAttributes request, String verb, String plural, String name) {
        var requested =
                new RequestInfo(true, verb, "", GROUP, "v1", request.namespace(), plural, "", name);
        return authorizer.authorize(request.user(), requested) instanceof Decision.Allowed;
    }

    private void requireHeld(AdmissionAttributes request, List<PolicyRule> rules) {
        String rejection = rejection(request, rules);
        if (!rejection.isEmpty()) {
            throw request.forbidden(rejection);
        }
    }

    private String rejection(AdmissionAttributes request, List<PolicyRule> rules) {
        return authorizer.describeEscalation(request.user(), request.namespace(), rules);
    }
}
