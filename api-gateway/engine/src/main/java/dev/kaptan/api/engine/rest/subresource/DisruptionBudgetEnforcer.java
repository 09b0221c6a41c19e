package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.status.Status.Details;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;

/** Charges an eviction to the Pod's PodDisruptionBudget, or rejects it. */
final class DisruptionBudgetEnforcer {
    private static final int ATTEMPTS = 50;

    /**
     * The limit on evictions that the disruption controller has not confirmed; exceeding it means
     * that the controller is down.
     */
    private static final int MAX_DISRUPTED_PODS = 2000;

    private final ServedResources resources;
    private final Clock clock;

    DisruptionBudgetEnforcer(ServedResources resources, Clock clock) {
        this.resources = resources;
        this.clock = clock;
    }

    /**
     * Checks the Pod's budget and records the eviction.
     *
     * @throws ApiException TooManyRequests if the budget currently allows no disruption
     */
    void checkAndDecrement(ObjectNode pod, boolean dryRun) {
        if (needsNoBudget(pod)) {
            return;
        }
        ServedResource budgets = resources.require("policy", "v1", "poddisruptionbudgets");
        String namespace = Json.text(pod, "metadata", "namespace");
        JsonNode labels = Json.at(pod, "metadata", "labels");
        List<String> names =
                budgets.served(budgets.cache().consistent().all(budgets.prefix(namespace))).stream()
                        .map(CachedObject::tree)
                        .filter(budget -> selects(budget, labels))
                        .map(MetadataFields::name)
                        .toList();
        if (names.size() > 1) {
            throw rejection(
                    500,
                    "",
                    "This pod has more than one PodDisruptionBudget, which the eviction"
                            + " subresource does not support.",
                    new Details("", "", "", "", List.of(), 0));
        }
        if (!names.isEmpty()) {
            checkAndDecrement(budgets, budgets.key(namespace, names.getFirst()), pod, dryRun);
        }
    }

    private static boolean needsNoBudget(ObjectNode pod) {
        return MetadataFields.isDeleting(pod)
                || List.of("Pending", "Succeeded", "Failed")
                        .contains(Json.text(pod, "status", "phase"));
    }

    /** An empty selector matches every Pod, and a missing one matches none. */
    private static boolean selects(ObjectNode budget, JsonNode labels) {
        JsonNode selector = Json.at(budget, "spec", "selector");
        return selector.isObject() && LabelSelector.of(selector).matches(labels);
    }

    private void checkAndDecrement(
            ServedResource budgets, String key, ObjectNode pod, boolean dryRun) {
        StoredObject old = budgets.read(key);
        for (int attempt = 0; attempt < ATTEMPTS && old != null; attempt++) {
            ObjectNode next = afterEviction(old.object(), pod);
            if (next == null || dryRun) {
                return;
            }
            switch (budgets.writeStatus(key, next, old, clock.instant())) {
                case ConditionalWriteResult.Done done -> {
                    return;
                }
                case ConditionalWriteResult.Conflict(@Nullable StoredObject current) ->
                        old = current;
            }
        }
        if (old != null) {
            throw ApiException.staleResourceVersion(
                    "policy", "poddisruptionbudgets", MetadataFields.name(old.object()));
        }
    }

    /** Returns the budget after the eviction, or null if the eviction does not count against it. */
    private @Nullable ObjectNode afterEviction(ObjectNode budget, ObjectNode pod) {
        if (!ready(pod) && allowsUnhealthyEviction(budget)) {
            return null;
        }
        String name = MetadataFields.name(budget);
        ObjectNode next = budget.deepCopy();
        ObjectNode status = Json.ensureObject(next, "status");
        long generation = Json.at(budget, "metadata", "generation").asLong(0);
        if (status.path("observedGeneration").asLong(0) < generation) {
            throw tooMany(
                    "The disruption budget " + name + " is still being processed by the server.",
                    10);
        }
        int allowed = status.path("disruptionsAllowed").asInt(0);
        if (allowed <= 0) {
            throw tooMany(reason(name, status), 0);
        }
        ObjectNode disrupted = Json.ensureObject(status, "disruptedPods");
        if (disrupted.size() > MAX_DISRUPTED_PODS) {
            throw ApiException.forbidden(
                    "policy",
                    "poddisruptionbudget",
                    name,
                    "DisruptedPods map too big - too many evictions not confirmed by PDB"
                            + " controller");
        }
        disrupted.put(MetadataFields.name(pod), MetadataFields.format(clock.instant()));
        status.put("disruptionsAllowed", allowed - 1);
        if (allowed == 1) {
            markExhausted(status);
        }
        return next;
    }

    private void markExhausted(ObjectNode status) {
        for (ObjectNode condition : Json.objectsAt(status, "conditions")) {
            if (Json.text(condition, "type").equals("DisruptionAllowed")) {
                condition
                        .put("status", "False")
                        .put("reason", "InsufficientPods")
                        .put("lastTransitionTime", MetadataFields.format(clock.instant()));
            }
        }
    }

    /** Returns whether an unready Pod may be evicted without using the budget. */
    private static boolean allowsUnhealthyEviction(ObjectNode budget) {
        JsonNode status = budget.path("status");
        int desired = status.path("desiredHealthy").asInt(0);
        return Json.text(budget, "spec", "unhealthyPodEvictionPolicy").equals("AlwaysAllow")
                || (desired > 0 && status.path("currentHealthy").asInt(0) >= desired);
    }

    private static boolean ready(ObjectNode pod) {
        return Json.objectsAt(pod, "status", "conditions").stream()
                .anyMatch(condition ->
                        Json.text(condition, "type").equals("Ready")
                                && Json.text(condition, "status").equals("True"));
    }

    private static String reason(String name, ObjectNode status) {
        for (ObjectNode condition : Json.objectsAt(status, "conditions")) {
            if (Json.text(condition, "reason").equals("SyncFailed")) {
                return "The disruption budget %s does not allow evicting pods currently because it failed sync: %s"
                        .formatted(name, Json.text(condition, "message"));
            }
        }
        return "The disruption budget %s needs %d healthy pods and has %d currently"
                .formatted(
                        name,
                        status.path("desiredHealthy").asInt(0),
                        status.path("currentHealthy").asInt(0));
    }

    private static ApiException tooMany(String why, int retryAfterSeconds) {
        var cause = new Cause("DisruptionBudget", why, "");
        return rejection(
                429,
                "TooManyRequests",
                "Cannot evict pod as it would violate the pod's disruption budget.",
                new Details("", "", "", "", List.of(cause), retryAfterSeconds));
    }

    private static ApiException rejection(
            int code, String reason, String message, Details details) {
        return ApiException.of(new Status(Status.FAILURE, message, reason, details, code));
    }
}
