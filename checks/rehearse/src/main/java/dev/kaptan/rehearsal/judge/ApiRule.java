package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reports CRDs that serve fewer versions, or whose schemas take less than before. */
final class ApiRule {

    private static final String ADVICE =
            "Serve the old version, with its fields, until users have moved to the new one.";

    private final ObjectRef crd;
    private final List<String> losses = new ArrayList<>();
    private final List<String> restrictions = new ArrayList<>();

    private ApiRule(ObjectRef crd) {
        this.crd = crd;
    }

    static List<UpgradeFinding> apply(Transition upgrade) {
        var findings = new ArrayList<UpgradeFinding>();
        for (var old : upgrade.before().state().ofKind(ObjectRef.CRD)) {
            var rule = new ApiRule(ObjectRef.of(old));
            var next = upgrade.after().state().get(rule.crd);
            if (next != null && !ClusterState.isAssumed(old)) {
                var served = servedSchemas(next);
                servedSchemas(old)
                        .forEach((version, schema) -> {
                            var now = served.get(version);
                            if (now == null) {
                                rule.losses.add(
                                        "Version %s is no longer served, so its clients and manifests fail."
                                                .formatted(version));
                            } else {
                                rule.compare(version + " ", schema, now);
                            }
                        });
                rule.report(rule.losses, false, findings);
                rule.report(rule.restrictions, true, findings);
            }
        }
        return findings;
    }

    /** Returns the schema of each version that a CRD serves. */
    static Map<String, JsonNode> servedSchemas(JsonNode crd) {
        var schemas = new LinkedHashMap<String, JsonNode>();
        Json.at(crd, "spec", "versions")
                .valueStream()
                .filter(each -> each.path("served").asBoolean(false))
                .forEach(each ->
                        schemas.put(
                                Json.text(each, "name"),
                                Json.at(each, "schema", "openAPIV3Schema")));
        return schemas;
    }

    private void report(List<String> causes, boolean warning, List<UpgradeFinding> findings) {
        if (!causes.isEmpty()) {
            findings.add(
                    UpgradeFinding.of(Verdict.NARROWED, crd, causes, ADVICE).warningIf(warning));
        }
    }

    /**
     * Only the operator writes the status, and a stored object may keep what validation no longer
     * allows (KEP-4008).
     */
    private void compare(String path, JsonNode old, JsonNode next) {
        if (old.equals(next)) {
            return;
        }
        var lost = path.matches("\\S+ \\.status\\b.*") ? restrictions : losses;
        var type = Json.text(next, "type");
        if (!type.isEmpty()
                && old.has("type")
                && !type.equals(Json.text(old, "type"))
                && !(type.equals("number") && Json.text(old, "type").equals("integer"))) {
            lost.add(
                    "%s changes its type from %s to %s."
                            .formatted(path, Json.text(old, "type"), type));
            return;
        }
        if (next.has("enum")) {
            var allowed = next.path("enum").valueStream().toList();
            old.path("enum")
                    .valueStream()
                    .filter(each -> !allowed.contains(each))
                    .forEach(each -> lost.add("%s no longer allows %s.".formatted(path, each)));
        }
        Json.strings(next.path("required")).stream()
                .filter(name ->
                        !Json.strings(old.path("required")).contains(name)
                                && !Json.at(next, "properties", name).has("default"))
                .forEach(name -> restrictions.add("%s.%s is now required.".formatted(path, name)));
        boolean open =
                next.path("x-kubernetes-preserve-unknown-fields").asBoolean(false)
                        || next.has("additionalProperties");
        old.path("properties")
                .forEachEntry((name, field) -> {
                    if (next.path("properties").has(name)) {
                        compare(path + "." + name, field, Json.at(next, "properties", name));
                    } else if (!open
                            && !(path.endsWith(" ") && name.matches("apiVersion|kind|metadata"))) {
                        lost.add(
                                "%s.%s is removed, and stored objects lose it."
                                        .formatted(path, name));
                    }
                });
        Stream.of("items", "additionalProperties")
                .filter(each -> old.path(each).isObject() && next.path(each).isObject())
                .forEach(each -> compare(path + "[*]", old.path(each), next.path(each)));
    }
}
