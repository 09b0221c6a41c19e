package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.mutation.MutatorReinvocationTracker;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.webhook.WebhookLatencyTracker;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;

import java.util.List;

/**
 * Upstream's MutatingAdmissionWebhook: calls the matching webhooks in sequence, each with the
 * object as mutated by the previous one.
 */
public final class MutatingAdmissionWebhook
        implements MutatingAdmissionPlugin, ValidatingAdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final AdmissionWebhookInvoker caller;
    private final WebhookConfigurationSource source;

    public MutatingAdmissionWebhook(
            ResourceRegistry registry, Authorizer authorizer, AdmissionWebhookInvoker caller) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.caller = caller;
        this.source =
                new WebhookConfigurationSource(registry.current(), "mutatingwebhookconfigurations");
    }

    @Override
    public String name() {
        return "MutatingAdmissionWebhook";
    }

    @Override
    public boolean handles(Operation operation) {
        return true;
    }

    @Override
    public void mutate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        List<AdmissionWebhook> hooks = source.hooks(request);
        if (hooks.isEmpty() || !caller.isServing()) {
            return;
        }
        MutatorReinvocationTracker reinvocationContext =
                request.reinvocation()
                        .pluginState(
                                MutatorReinvocationTracker.class, MutatorReinvocationTracker::new);
        reinvocationContext.begin(request);
        var matchContext = new AdmissionMatchContext(request, registry.current(), authorizer);
        for (int index = 0; index < hooks.size(); index++) {
            AdmissionWebhook hook = hooks.get(index);
            ServedResource version = hook.match(matchContext);
            if (version == null || !reinvocationContext.shouldInvoke(hook.id())) {
                continue;
            }
            AdmissionReviewRequest reviewRequest =
                    caller.buildReview(hook, true, matchContext, version);
            AdmissionResponse admissionResponse =
                    WebhookLatencyTracker.measure(() -> caller.call(reviewRequest));
            if (admissionResponse == null) {
                int round = request.reinvocation().isReinvocation() ? 1 : 0;
                AdmissionWebhookInvoker.recordFailedOpen("mutation", round, index, hook);
            } else if (applyResponse(admissionResponse, hook, matchContext, version)) {
                reinvocationContext.recordMutation();
                matchContext = new AdmissionMatchContext(request, registry.current(), authorizer);
            }
            AdmissionTrace.attributeTo(hook.name(), request);
            if (hook.reinvocable()) {
                reinvocationContext.recordInvocation(hook.id());
            }
        }
        reinvocationContext.end();
    }

    /** Applies a response and returns whether the object changed. */
    private static boolean applyResponse(
            AdmissionResponse admissionResponse,
            AdmissionWebhook hook,
            AdmissionMatchContext matchContext,
            ServedResource version) {
        admissionResponse.report(matchContext.request());
        if (admissionResponse.rejection() != null) {
            throw admissionResponse.rejection();
        }
        return !admissionResponse.patch().isEmpty()
                && WebhookPatchApplier.apply(
                        admissionResponse.patch(), hook, matchContext, version);
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        source.check(request);
    }
}
