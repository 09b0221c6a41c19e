package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.match.AdmissionCelCompiler;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.match.AdmissionRuleMatcher;
import dev.kaptan.api.engine.admission.match.CelEvaluator;
import dev.kaptan.api.engine.admission.match.MatchConditions;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One webhook of a webhook configuration.
 *
 * @param id unique among all webhooks of this configuration kind
 * @param ignoresFailures whether writes are allowed when the call fails
 * @param supportsDryRun whether it may be called for a dry run
 * @param reinvocable whether it is called again after later mutations
 * @param reviewVersion the AdmissionReview version that it supports: {@code v1} or {@code v1beta1}
 */
record AdmissionWebhook(
        String id,
        String name,
        AdmissionRuleMatcher matcher,
        MatchConditions conditions,
        JsonNode clientConfig,
        boolean ignoresFailures,
        Duration timeout,
        boolean supportsDryRun,
        boolean reinvocable,
        String reviewVersion) {

    /** Upstream's {@code RuntimeCELCostBudgetMatchConditions}. */
    private static final long MATCH_CONDITIONS_COST_BUDGET = 2_500_000;

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionWebhook.class);
    private static final long TIMEOUT_SECONDS = 10;
    private static final Set<String> DRY_RUN_SIDE_EFFECTS = Set.of("None", "NoneOnDryRun");
    private static final ExpressionEnvironment ENVIRONMENT =
            AdmissionCelCompiler.environment(Map.of());

    /**
     * Returns the webhooks of a configuration in order, skipping invalid ones that earlier Kaptan
     * versions may have stored.
     */
    static List<AdmissionWebhook> all(ObjectNode configuration) {
        var hooks = new ArrayList<AdmissionWebhook>();
        int index = 0;
        for (ObjectNode webhook : Json.objectsAt(configuration, "webhooks")) {
            String id =
                    MetadataFields.name(configuration)
                            + "/"
                            + Json.text(webhook, "name")
                            + "/"
                            + index++;
            try {
                hooks.add(of(webhook, id));
            } catch (IllegalArgumentException e) {
                LOG.error("Ignoring invalid webhook {}: {}", id, e.getMessage());
            }
        }
        return List.copyOf(hooks);
    }

    /**
     * Parses one webhook of a configuration.
     *
     * @throws IllegalArgumentException if a selector is invalid
     */
    private static AdmissionWebhook of(ObjectNode webhook, String id) {
        return new AdmissionWebhook(
                id,
                Json.text(webhook, "name"),
                AdmissionRuleMatcher.ofWebhook(webhook),
                MatchConditions.read(Field.of(webhook), ENVIRONMENT),
                webhook.path("clientConfig"),
                Json.text(webhook, "failurePolicy").equals("Ignore"),
                Duration.ofSeconds(webhook.path("timeoutSeconds").asLong(TIMEOUT_SECONDS)),
                DRY_RUN_SIDE_EFFECTS.contains(Json.text(webhook, "sideEffects")),
                Json.text(webhook, "reinvocationPolicy").equals("IfNeeded"),
                reviewVersion(webhook));
    }

    private static String reviewVersion(ObjectNode webhook) {
        return webhook.path("admissionReviewVersions")
                .valueStream()
                .map(version -> version.asString(""))
                .filter(version -> version.equals("v1") || version.equals("v1beta1"))
                .findFirst()
                .orElse("v1");
    }

    /** Validates the match conditions of a configuration's webhooks. */
    static List<Cause> checkConditions(ObjectNode configuration) {
        Field webhooks = Field.of(configuration).get("webhooks");
        webhooks.items().forEach(webhook -> MatchConditions.read(webhook, ENVIRONMENT));
        return webhooks.causes();
    }

    /**
     * Returns the resource in the API version to send to the webhook, or null if the write does not
     * match.
     *
     * @throws ApiException Forbidden if a condition fails to evaluate and failures are not ignored
     */
    @Nullable ServedResource match(AdmissionMatchContext matchContext) {
        ServedResource version = matcher.match(matchContext);
        if (version == null || conditions.isEmpty()) {
            return version;
        }
        try {
            var celEvaluator =
                    new CelEvaluator(matchContext.values(version), MATCH_CONDITIONS_COST_BUDGET);
            return conditions.allMatch(celEvaluator) ? version : null;
        } catch (CelException e) {
            if (ignoresFailures) {
                return null;
            }
            throw matchContext.request().forbidden(String.valueOf(e.getMessage()));
        }
    }
}
