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
import dev.kaptan.api.model.status.FieldErrors;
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
 * One webhook of a configuration.
 *
 * @param id differs for all webhooks of a kind of configuration
 * @param ignoresFailures whether writes pass when it cannot be asked
 * @param harmless whether it may be asked about a dry run
 * @param reinvocable whether it wants to see what others change behind it
 * @param reviewVersion of the questions that it understands: {@code v1} or {@code v1beta1}
 */
record AdmissionWebhook(
        String id,
        String name,
        AdmissionRuleMatcher matcher,
        MatchConditions conditions,
        JsonNode clientConfig,
        boolean ignoresFailures,
        Duration timeout,
        boolean harmless,
        boolean reinvocable,
        String reviewVersion) {

    /** Upstream's {@code RuntimeCELCostBudgetMatchConditions}. */
    private static final long CONDITIONS_LIMIT = 2_500_000;

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionWebhook.class);
    private static final long TIMEOUT_SECONDS = 10;
    private static final Set<String> HARMLESS = Set.of("None", "NoneOnDryRun");
    private static final ExpressionEnvironment ENVIRONMENT = AdmissionCelCompiler.environment(Map.of());

    /**
     * The webhooks of a configuration in its order, without those that cannot be understood: such
     * configurations are left from versions that neither checked them nor asked webhooks.
     */
    static List<AdmissionWebhook> all(ObjectNode configuration) {
        var hooks = new ArrayList<AdmissionWebhook>();
        int index = 0;
        for (ObjectNode webhook : Json.objectsAt(configuration, "webhooks")) {
            String id = MetadataFields.name(configuration) + "/" + Json.text(webhook, "name") + "/" + index++;
            try {
                hooks.add(of(webhook, id));
            } catch (IllegalArgumentException e) {
                LOG.error("webhook {} is never asked: {}", id, e.getMessage());
            }
        }
        return List.copyOf(hooks);
    }

    /**
     * @throws IllegalArgumentException where a selector means nothing
     */
    private static AdmissionWebhook of(ObjectNode webhook, String id) {
        return new AdmissionWebhook(
                id,
                Json.text(webhook, "name"),
                AdmissionRuleMatcher.ofWebhook(webhook),
                MatchConditions.read(webhook, "", ENVIRONMENT, new AdmissionCelCompiler(new FieldErrors())),
                webhook.path("clientConfig"),
                Json.text(webhook, "failurePolicy").equals("Ignore"),
                Duration.ofSeconds(webhook.path("timeoutSeconds").asLong(TIMEOUT_SECONDS)),
                HARMLESS.contains(Json.text(webhook, "sideEffects")),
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

    /** What is wrong with the conditions of a configuration's webhooks. */
    static FieldErrors checkConditions(ObjectNode configuration) {
        var errors = new FieldErrors();
        var expressions = new AdmissionCelCompiler(errors);
        int index = 0;
        for (ObjectNode webhook : Json.objectsAt(configuration, "webhooks")) {
            MatchConditions.read(webhook, "webhooks[" + index++ + "]", ENVIRONMENT, expressions);
        }
        return errors;
    }

    /**
     * The version of the resource to ask about; null where the write is none of its business.
     *
     * @throws ApiException Forbidden where a condition fails and failures count
     */
    @Nullable ServedResource match(AdmissionMatchContext subject) {
        ServedResource version = matcher.match(subject);
        if (version == null || conditions.isEmpty()) {
            return version;
        }
        try {
            var computation = new CelEvaluator(subject.values(version), CONDITIONS_LIMIT);
            return conditions.hold(computation) ? version : null;
        } catch (CelException e) {
            if (ignoresFailures) {
                return null;
            }
            throw subject.request().forbidden(String.valueOf(e.getMessage()));
        }
    }
}
