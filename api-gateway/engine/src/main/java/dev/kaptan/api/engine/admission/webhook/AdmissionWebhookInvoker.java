package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.extension.webhook.WebhookCallException;
import dev.kaptan.api.engine.extension.webhook.WebhookCaller;
import dev.kaptan.api.engine.extension.webhook.WebhookEndpointResolver;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.object.Uids;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Asks webhooks, and does as they say where they cannot be asked. */
public final class AdmissionWebhookInvoker {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionWebhookInvoker.class);

    private final WebhookEndpointResolver addresses;
    private final WebhookCaller caller;
    private final RandomGenerator random;
    private final BooleanSupplier serving;

    private static final int MOST_SILENT = 1000;

    /** Webhooks that were done without since they answered last, by their ids; some may be gone. */
    private final Set<String> silent = ConcurrentHashMap.newKeySet();

    /**
     * @param random for the uids of reviews
     * @param serving false while the server makes what every cluster has: a webhook that is gone
     *     must not keep it from starting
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

    /** Whether webhooks are asked yet. */
    boolean serving() {
        return serving.getAsBoolean();
    }

    /**
     * What to ask a webhook.
     *
     * @param version of the resource that it is asked about
     * @throws ApiException BadRequest where the write is a dry run, and asking has side effects
     */
    AdmissionReviewRequest question(AdmissionWebhook hook, boolean mutating, AdmissionMatchContext subject, ServedResource version) {
        if (subject.request().dryRun() && !hook.harmless()) {
            throw ApiException.badRequest(
                    "admission webhook \"" + hook.name() + "\" does not support dry run");
        }
        return AdmissionReviewRequest.of(hook, Uids.next(random), mutating, subject, version);
    }

    /**
     * The answer; null where there is none and the webhook can be done without.
     *
     * @throws ApiException InternalError where there is none, in upstream's words
     */
    @Nullable AdmissionResponse ask(AdmissionReviewRequest question) {
        AdmissionWebhook hook = question.hook();
        try {
            AdmissionResponse answer = AdmissionResponse.read(post(question), question);
            silent.remove(hook.id());
            return answer;
        } catch (WebhookCallException e) {
            if (Thread.currentThread().isInterrupted()) { // clients choose the time of a request
                throw ApiException.timeout("request did not complete within requested timeout", 0);
            }
            if (hook.ignoresFailures()) {
                if (silent.size() >= MOST_SILENT) {
                    silent.clear();
                }
                if (silent.add(hook.id())) {
                    LOG.warn("writes pass without webhook {}: {}", hook.name(), e.getMessage());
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
     * Tells the audit log, as upstream does, that a write passed without a webhook.
     *
     * @param kind {@code mutation} or {@code validating}
     * @param round 1 where webhooks are asked again
     * @param index among the webhooks of the round
     */
    static void note(String kind, int round, int index, AdmissionWebhook hook) {
        AuditAnnotations.add(
                "failed-open.%s.webhook.admission.k8s.io/round_%d_index_%d"
                        .formatted(kind, round, index),
                hook.name());
        AdmissionTrace.creditSilence(hook.name());
    }

    private byte[] post(AdmissionReviewRequest question) {
        AdmissionWebhook hook = question.hook();
        try {
            var endpoint = addresses.find(hook.clientConfig(), hook.timeout());
            return caller.post(endpoint, question.body(), hook.timeout());
        } catch (WebhookCallException e) {
            throw new WebhookCallException("failed to call webhook: " + e.getMessage());
        }
    }
}
