package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.controller.PolicyRule;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The default roles and bindings, read from the {@code rbac.yaml} class path resource. */
final class RbacDefaults {

    private static final String API = "rbac.authorization.k8s.io";
    private static final String AGGREGATE_LABEL = API + "/aggregate-to-";
    private static final String AUTO_UPDATE = "rbac.authorization.kubernetes.io/autoupdate";
    private static final String CONTROLLER_PREFIX = "system:controller:";

    private static final List<PolicyRule> EVENTS =
            Stream.of("", "events.k8s.io")
                    .map(group ->
                            new PolicyRule(
                                    group, List.of("events"), List.of("create", "patch", "update")))
                    .toList();

    private final ObjectNode document;

    private RbacDefaults(ObjectNode document) {
        this.document = document;
    }

    /** Returns the built-in defaults, and a controller role for each added controller. */
    static RbacDefaults read(Plugins plugins) {
        ObjectNode document = BootstrapManifestLoader.read("rbac.yaml");
        ArrayNode roles = document.withArray("controllerRoles");
        var builtIn = roles.valueStream().map(role -> Json.text(role, "name")).toList();
        for (ControllerPlugin controller : plugins.ofType(ControllerPlugin.class, builtIn)) {
            ArrayNode rules = roles.addObject().put("name", controller.name()).putArray("rules");
            for (PolicyRule rule :
                    Stream.concat(controller.rules().stream(), EVENTS.stream()).toList()) {
                ObjectNode json = rules.addObject();
                json.putArray("apiGroups").add(rule.apiGroup());
                rule.resources().forEach(json.putArray("resources")::add);
                rule.verbs().forEach(json.putArray("verbs")::add);
            }
        }
        return new RbacDefaults(document);
    }

    List<ObjectNode> clusterRoles() {
        var roles = new ArrayList<ObjectNode>();
        for (ObjectNode entry : Json.objectsAt(document, "clusterRoles")) {
            roles.add(role(Json.text(entry, "name"), entry));
        }
        for (ObjectNode entry : Json.objectsAt(document, "controllerRoles")) {
            roles.add(role(CONTROLLER_PREFIX + Json.text(entry, "name"), entry));
        }
        return roles;
    }

    /** Returns the namespaced Roles. */
    List<ObjectNode> roles() {
        var roles = new ArrayList<ObjectNode>();
        for (ObjectNode entry : Json.objectsAt(document, "roles")) {
            ObjectNode role = object("Role", Json.text(entry, "name"));
            role.set("rules", entry.path("rules"));
            roles.add(within(Json.text(entry, "namespace"), role));
        }
        return roles;
    }

    private static ObjectNode within(String namespace, ObjectNode object) {
        Json.ensureObject(object, "metadata").put("namespace", namespace);
        return object;
    }

    private static ObjectNode role(String name, ObjectNode entry) {
        ObjectNode role = object("ClusterRole", name);
        String target = Json.text(entry, "aggregateTo");
        if (!target.isEmpty()) {
            Json.ensureObject(role, "metadata", "labels").put(AGGREGATE_LABEL + target, "true");
        }
        String aggregated = Json.text(entry, "aggregates");
        if (!aggregated.isEmpty()) {
            role.putObject("aggregationRule")
                    .putArray("clusterRoleSelectors")
                    .addObject()
                    .putObject("matchLabels")
                    .put(AGGREGATE_LABEL + aggregated, "true");
        }
        JsonNode rules = entry.path("rules");
        role.set("rules", rules.isMissingNode() ? Json.array() : rules);
        return role;
    }

    List<ObjectNode> clusterRoleBindings() {
        var bindings = new ArrayList<ObjectNode>();
        for (ObjectNode entry : Json.objectsAt(document, "clusterRoleBindings")) {
            ObjectNode binding =
                    binding(
                            "ClusterRoleBinding",
                            Json.text(entry, "name"),
                            "ClusterRole",
                            Json.text(entry, "role"));

            bindings.add(withSubjects(binding, entry));
        }
        for (ObjectNode entry : Json.objectsAt(document, "controllerRoles")) {
            bindings.add(ofController(entry));
        }
        return bindings;
    }

    private static ObjectNode ofController(ObjectNode entry) {
        String account = Json.text(entry, "name");
        String role = CONTROLLER_PREFIX + account;
        ObjectNode binding = binding("ClusterRoleBinding", role, "ClusterRole", role);
        account(binding, account);
        return binding;
    }

    /** Returns the namespaced RoleBindings. */
    List<ObjectNode> roleBindings() {
        var bindings = new ArrayList<ObjectNode>();
        for (ObjectNode entry : Json.objectsAt(document, "roles")) {
            String role = Json.text(entry, "name");
            String name = entry.path("binding").asString(role);
            ObjectNode binding = withSubjects(binding("RoleBinding", name, "Role", role), entry);
            bindings.add(within(Json.text(entry, "namespace"), binding));
        }
        return bindings;
    }

    private static ObjectNode binding(String kind, String name, String roleKind, String role) {
        ObjectNode binding = object(kind, name);
        binding.putObject("roleRef").put("apiGroup", API).put("kind", roleKind).put("name", role);
        binding.putArray("subjects");
        return binding;
    }

    private static ObjectNode withSubjects(ObjectNode binding, ObjectNode entry) {
        entry.path("groups").forEach(group -> subject(binding, "Group", group.asString()));
        entry.path("users").forEach(user -> subject(binding, "User", user.asString()));
        entry.path("accounts").forEach(account -> account(binding, account.asString()));
        return binding;
    }

    private static void account(ObjectNode binding, String name) {
        binding.withArray("subjects")
                .addObject()
                .put("kind", "ServiceAccount")
                .put("name", name)
                .put("namespace", "kube-system");
    }

    private static void subject(ObjectNode binding, String kind, String name) {
        binding.withArray("subjects")
                .addObject()
                .put("apiGroup", API)
                .put("kind", kind)
                .put("name", name);
    }

    private static ObjectNode object(String kind, String name) {
        ObjectNode object = Json.object();
        object.put("apiVersion", API + "/v1").put("kind", kind);
        ObjectNode metadata = object.putObject("metadata");
        metadata.put("name", name);
        metadata.putObject("labels").put("kubernetes.io/bootstrapping", "rbac-defaults");
        metadata.putObject("annotations").put(AUTO_UPDATE, "true");
        return object;
    }

    /** Adds the missing default rules to the {@code existing} role in place. */
    static ObjectNode withMissingRules(ObjectNode existing, ObjectNode desired) {
        return withMissing("rules", existing, desired);
    }

    /** Adds the missing default subjects to the {@code existing} binding in place. */
    static ObjectNode withMissingSubjects(ObjectNode existing, ObjectNode desired) {
        return withMissing("subjects", existing, desired);
    }

    /**
     * Returns whether servers may update a default object. Users can opt out with an annotation.
     */
    static boolean isAutoUpdated(ObjectNode object) {
        return !Json.text(object, "metadata", "annotations", AUTO_UPDATE).equals("false");
    }

    private static ObjectNode withMissing(String field, ObjectNode existing, ObjectNode desired) {
        if (!isAutoUpdated(existing)) {
            return existing;
        }
        var known = existing.path(field).valueStream().toList();
        for (JsonNode entry : desired.path(field)) {
            if (!known.contains(entry)) {
                existing.withArray(field).add(entry.deepCopy());
            }
        }
        return existing;
    }
}
