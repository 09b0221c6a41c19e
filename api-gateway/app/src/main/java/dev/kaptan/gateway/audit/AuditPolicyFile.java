package dev.kaptan.gateway.audit;

import static dev.kaptan.gateway.config.StrictConfigReader.objects;
import static dev.kaptan.gateway.config.StrictConfigReader.require;
import static dev.kaptan.gateway.config.StrictConfigReader.requireKnown;
import static dev.kaptan.gateway.config.StrictConfigReader.strings;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.config.StrictConfigReader;

import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads <a href="https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/">upstream's
 * audit policy file</a> strictly, because an ignored mistake could suppress events.
 */
final class AuditPolicyFile {

    private AuditPolicyFile() {}

    /** Reads a policy. Throws an IllegalArgumentException that names any invalid field. */
    static AuditPolicy read(Path file) {
        return StrictConfigReader.read(file, AuditPolicyFile::parse);
    }

    static AuditPolicy parse(ObjectNode policy) {
        require(
                Json.text(policy, "apiVersion").equals("audit.k8s.io/v1")
                        && Json.text(policy, "kind").equals("Policy"),
                "it must have apiVersion: audit.k8s.io/v1 and kind: Policy");
        requireKnown(
                policy,
                "",
                "apiVersion",
                "kind",
                "metadata",
                "rules",
                "omitStages",
                "omitManagedFields");
        List<ObjectNode> listed = objects(policy, "", "rules");
        require(!listed.isEmpty(), "rules: at least one rule is required");
        var rules = new ArrayList<AuditRule>();
        for (int i = 0; i < listed.size(); i++) {
            rules.add(rule(listed.get(i), "rules[" + i + "]."));
        }
        return new AuditPolicy(
                rules, stages(policy, ""), policy.path("omitManagedFields").asBoolean(false));
    }

    private static AuditRule rule(ObjectNode rule, String at) {
        requireKnown(
                rule,
                at,
                "level",
                "users",
                "userGroups",
                "verbs",
                "resources",
                "namespaces",
                "nonResourceURLs",
                "omitStages",
                "omitManagedFields");
        var resources = resources(rule, at);
        var namespaces = strings(rule, at, "namespaces");
        var paths = strings(rule, at, "nonResourceURLs");
        require(
                paths.isEmpty() || resources.isEmpty() && namespaces.isEmpty(),
                at
                        + "nonResourceURLs: rules cannot apply to both regular resources and"
                        + " non-resource URLs");
        for (String path : paths) {
            int star = path.indexOf('*');
            require(
                    path.equals("*")
                            || path.startsWith("/") && (star < 0 || star == path.length() - 1),
                    at
                            + "nonResourceURLs: '"
                            + path
                            + "' must begin with '/' and may have '*' at its end only");
        }
        return new AuditRule(
                named(
                        AuditLevel.values(),
                        AuditLevel::wireName,
                        Json.text(rule, "level"),
                        at + "level"),
                strings(rule, at, "users"),
                strings(rule, at, "userGroups"),
                strings(rule, at, "verbs"),
                resources,
                namespaces,
                paths,
                stages(rule, at),
                rule.hasNonNull("omitManagedFields")
                        ? rule.path("omitManagedFields").asBoolean(false)
                        : null);
    }

    private static List<GroupResources> resources(ObjectNode rule, String parent) {
        var resources = new ArrayList<GroupResources>();
        for (ObjectNode listed : objects(rule, parent, "resources")) {
            String at = parent + "resources[" + resources.size() + "].";
            requireKnown(listed, at, "group", "resources", "resourceNames");
            var names = strings(listed, at, "resourceNames");
            var kinds = strings(listed, at, "resources");
            require(
                    names.isEmpty() || !kinds.isEmpty(),
                    at + "resourceNames: using resourceNames requires at least one resource");
            resources.add(new GroupResources(Json.text(listed, "group"), kinds, names));
        }
        return resources;
    }

    private static Set<AuditStage> stages(ObjectNode object, String at) {
        var stages = new HashSet<AuditStage>();
        for (String name : strings(object, at, "omitStages")) {
            stages.add(named(AuditStage.values(), AuditStage::wireName, name, at + "omitStages"));
        }
        return stages;
    }

    private static <T> T named(T[] all, Function<T, String> names, String name, String field) {
        return Arrays.stream(all)
                .filter(each -> names.apply(each).equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                field
                                        + ": Unsupported value: \""
                                        + name
                                        + "\": supported values: "
                                        + Arrays.stream(all).map(names).toList()));
    }
}
