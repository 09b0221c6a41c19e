package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Computes the Table cells of PodDisruptionBudgets, ResourceQuotas, admission policies and
 * webhooks, CertificateSigningRequests, FlowSchemas and ResourceClaims.
 */
final class PolicyAndMiscCells {

    static final Map<String, CellFunction> ALL =
            Map.ofEntries(
                    Map.entry(
                            "budgetMinAvailable",
                            CellFunction.text(each -> amount(each, "minAvailable"))),
                    Map.entry(
                            "budgetMaxUnavailable",
                            CellFunction.text(each -> amount(each, "maxUnavailable"))),
                    Map.entry("quotaRequests", CellFunction.text(quota -> usage(quota, false))),
                    Map.entry("quotaLimits", CellFunction.text(quota -> usage(quota, true))),
                    Map.entry(
                            "creationTime",
                            CellFunction.text(
                                    each -> Json.text(each, "metadata", "creationTimestamp"))),
                    Map.entry(
                            "webhooks", CellFunction.number(each -> each.path("webhooks").size())),
                    Map.entry("policyValidations", size("validations")),
                    Map.entry("policyMutations", size("mutations")),
                    Map.entry(
                            "policyParameters",
                            CellFunction.text(PolicyAndMiscCells::parameterKind)),
                    Map.entry(
                            "bindingParameters", CellFunction.text(PolicyAndMiscCells::parameters)),
                    Map.entry("requestDuration", CellFunction.text(PolicyAndMiscCells::duration)),
                    Map.entry("requestCondition", CellFunction.text(PolicyAndMiscCells::condition)),
                    Map.entry(
                            "podCertificateState",
                            CellFunction.text(request ->
                                    request.at("/status/conditions/0/type").asString("Pending"))),
                    Map.entry(
                            "migratedResource",
                            CellFunction.text(PolicyAndMiscCells::migratedResource)),
                    Map.entry(
                            "migrationStatus",
                            CellFunction.text(PolicyAndMiscCells::migrationStatus)),
                    Map.entry(
                            "podCertificateAnnotations",
                            CellFunction.text(PolicyAndMiscCells::userAnnotations)),
                    Map.entry(
                            "taintAge",
                            (rule, now) ->
                                    JsonNodeFactory.instance.stringNode(
                                            HumanDuration.since(
                                                    Json.text(rule, "spec", "taint", "timeAdded"),
                                                    now))),
                    Map.entry("flowLacksLevel", CellFunction.text(PolicyAndMiscCells::dangling)),
                    Map.entry(
                            "resourceClaimState",
                            CellFunction.text(PolicyAndMiscCells::claimState)));

    private PolicyAndMiscCells() {}

    private static String migratedResource(ObjectNode migration) {
        String group = Json.text(migration, "spec", "resource", "group");
        return Json.text(migration, "spec", "resource", "resource")
                + (group.isEmpty() ? "" : "." + group);
    }

    private static String migrationStatus(ObjectNode migration) {
        return Json.objectsAt(migration, "status", "conditions").reversed().stream()
                .filter(condition -> Json.text(condition, "status").equals("True"))
                .map(condition -> Json.text(condition, "type"))
                .filter(Set.of("Running", "Succeeded", "Failed")::contains)
                .findFirst()
                .orElse("Unknown");
    }

    private static String userAnnotations(ObjectNode request) {
        return CellFunction.orElse(
                request.at("/spec/unverifiedUserAnnotations")
                        .propertyStream()
                        .map(each -> each.getKey() + "=" + each.getValue().asString())
                        .sorted()
                        .collect(Collectors.joining(",")),
                CellFunction.NONE);
    }

    private static CellFunction size(String field) {
        return CellFunction.number(each -> Json.at(each, "spec", field).size());
    }

    private static String amount(ObjectNode budget, String field) {
        return CellFunction.orElse(Json.at(budget, "spec", field).asString(""), "N/A");
    }

    /**
     * Formats a quota's usage as {@code cpu: 1/2, pods: 3/10}, for either its {@code limits.*}
     * resources or all the others.
     */
    private static String usage(ObjectNode quota, boolean limits) {
        JsonNode used = Json.at(quota, "status", "used");
        return Json.at(quota, "status", "hard").properties().stream()
                .filter(hard -> hard.getKey().startsWith("limits.") == limits)
                .sorted(Map.Entry.comparingByKey())
                .map(hard ->
                        "%s: %s/%s"
                                .formatted(
                                        hard.getKey(),
                                        used.path(hard.getKey()).asString("0"),
                                        hard.getValue().asString("")))
                .collect(Collectors.joining(", "));
    }

    private static String parameterKind(ObjectNode policy) {
        JsonNode kind = Json.at(policy, "spec", "paramKind");
        return kind.isMissingNode()
                ? "<unset>"
                : kind.path("apiVersion").asString("") + "/" + kind.path("kind").asString("");
    }

    private static String parameters(ObjectNode binding) {
        JsonNode reference = Json.at(binding, "spec", "paramRef");
        String name = reference.path("name").asString("");
        if (!name.isEmpty()) {
            String namespace = reference.path("namespace").asString("");
            return (namespace.isEmpty() ? "*" : namespace) + "/" + name;
        }
        return reference.has("selector")
                ? WorkloadCells.expressions(reference.path("selector"))
                : "<unset>";
    }

    private static String duration(ObjectNode request) {
        JsonNode seconds = Json.at(request, "spec", "expirationSeconds");
        return seconds.isNumber()
                ? HumanDuration.format(Duration.ofSeconds(seconds.asLong()))
                : CellFunction.NONE;
    }

    private static String condition(ObjectNode request) {
        List<String> types =
                Json.objectsAt(request, "status", "conditions").stream()
                        .map(condition -> condition.path("type").asString(""))
                        .toList();
        var words = new ArrayList<String>();
        if (types.contains("Denied")) {
            words.add("Denied");
        } else {
            words.add(types.contains("Approved") ? "Approved" : "Pending");
        }
        if (types.contains("Failed")) {
            words.add("Failed");
        }
        if (!Json.text(request, "status", "certificate").isEmpty()) {
            words.add("Issued");
        }
        return String.join(",", words);
    }

    private static String dangling(ObjectNode schema) {
        return Json.objectsAt(schema, "status", "conditions").stream()
                .filter(condition -> condition.path("type").asString("").equals("Dangling"))
                .map(condition -> condition.path("status").asString(""))
                .findFirst()
                .orElse("?");
    }

    private static String claimState(ObjectNode claim) {
        boolean deleted = !Json.text(claim, "metadata", "deletionTimestamp").isEmpty();
        boolean allocated = Json.at(claim, "status").has("allocation");
        var states = new ArrayList<String>();
        if (deleted) {
            states.add("deleted");
        }
        if (allocated) {
            states.add("allocated");
            if (!Json.at(claim, "status", "reservedFor").isEmpty()) {
                states.add("reserved");
            }
        } else if (!deleted) {
            states.add("pending");
        }
        return String.join(",", states);
    }
}
