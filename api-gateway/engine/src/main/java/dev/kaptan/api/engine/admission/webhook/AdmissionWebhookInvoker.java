package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.object.UidGenerator;
import dev.kaptan.api.engine.webhook.WebhookCallException;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.engine.webhook.WebhookEndpointResolver;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Calls admission webhooks and applies their failure policy when a call fails. */
public final class AdmissionWebhookInvoker {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionWebhookInvoker.class);

    private final WebhookEndpointResolver addresses;
    private final WebhookCaller caller;
    private final RandomGenerator random;
    private final BooleanSupplier serving;

    private static final int MAX_FAILING = 1000;

    /** The IDs of webhooks whose last call failed open, so that each outage is logged once. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    /**
     * Creates an invoker.
     *
     * @param random generates the UIDs of reviews
     * @param serving false during cluster bootstrap, so that an unavailable webhook cannot prevent
     *     startup
     */
    public AdmissionWebhookInvoker(
            WebhookEndpointResolver addresses,
            WebhookCaller caller,
            RandomGenerator random,
            BooleanSupplier serving) {
        this.addresses = addresses;
        this.caller = caller;
        this.random = random;
        this.serving = serving;
    }

    /** Returns whether bootstrap has finished, so that webhooks are called. */
    boolean isServing() {
        return serving.getAsBoolean();
    }

    /**
     * Builds the review request for a webhook.
     *
     * @param version the resource in the API version to send
     * @throws ApiException BadRequest if the write is a dry run and the webhook has side effects
     */
    AdmissionReviewRequest buildReview(
            AdmissionWebhook hook,
            boolean mutating,
            AdmissionMatchContext matchContext,
            ServedResource version) {
        if (matchContext.request().dryRun() && !hook.supportsDryRun()) {
            throw ApiException.badRequest(
                    "admission webhook \"" + hook.name() + "\" does not support dry run");
        }
        return AdmissionReviewRequest.of(
                hook, UidGenerator.next(random), mutating, matchContext, version);
    }

    /**
     * Returns the response, or null if the call failed and the webhook fails open.
     *
     * @throws ApiException InternalError with upstream's message if the call failed and the webhook
     *     fails closed
     */
    @Nullable AdmissionResponse call(AdmissionReviewRequest reviewRequest) {
        AdmissionWebhook hook = reviewRequest.hook();
        try {
            AdmissionResponse admissionResponse =
                    AdmissionResponse.read(post(reviewRequest), reviewRequest);
            failing.remove(hook.id());
            return admissionResponse;
        } catch (WebhookCallException e) {
            // A request timeout fails the request even if the webhook fails open. Otherwise a
            // client could bypass the webhook by choosing a short timeout.
            if (Thread.currentThread().isInterrupted()) {
                throw ApiException.timeout("request did not complete within requested timeout", 0);
            }
            if (hook.ignoresFailures()) {
                if (failing.size() >= MAX_FAILING) {
                    failing.clear();
                }
                if (failing.add(hook.id())) {
                    LOG.warn(
                            "Webhook {} failed, allowing writes without it: {}",
                            hook.name(),
                            e.getMessage());
                }
                return null;
            }
            throw ApiException.internalError(
                    new WebhookCallException(
                            "failed calling webhook \"%s\": %s"
                                    .formatted(hook.name(), e.getMessage())));
        }
    }

    /**
     * Adds upstream's failed-open audit annotation.
     *
     * @param kind {@code mutation} or {@code validating}
     * @param round 1 for a reinvocation
     * @param index the webhook's position in the round
     */
    static void recordFailedOpen(String kind, int round, int index, AdmissionWebhook hook) {
        AuditAnnotations.add(
                "failed-open.%s.webhook.admission.k8s.io/round_%d_index_%d"
                        .formatted(kind, round, index),
                hook.name());
        AdmissionTrace.recordFailedOpen(hook.name());
    }

    private byte[] post(AdmissionReviewRequest reviewRequest) {
        AdmissionWebhook hook = reviewRequest.hook();
        try {
            var endpoint = addresses.find(hook.clientConfig(), hook.timeout());
            return caller.post(endpoint, reviewRequest.body(), hook.timeout());
        } catch (WebhookCallException e) {
            throw new WebhookCallException("failed to call webhook: " + e.getMessage());
        }
    }
}
