package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.admission.mutation.ReinvocationContext;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.extension.webhook.WebhookLatencyTracker;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;

import java.util.List;

/**
 * Upstream's MutatingAdmissionWebhook: webhooks that match are asked one after the other, each
 * about what the last one made of the object.
 */
public final class MutatingAdmissionWebhook implements AdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final AdmissionWebhookInvoker caller;
    private final WebhookConfigurationSource source;

    public MutatingAdmissionWebhook(ResourceRegistry registry, Authorizer authorizer, AdmissionWebhookInvoker caller) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.caller = caller;
        this.source = new WebhookConfigurationSource(registry.current(), "mutatingwebhookconfigurations");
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
    public void mutate(AdmissionRequest request) {
        List<AdmissionWebhook> hooks = source.hooks(request);
        if (hooks.isEmpty() || !caller.serving()) {
            return;
        }
        ReinvocationContext rounds = request.reinvocation().memory(ReinvocationContext.class, ReinvocationContext::new);
        rounds.begin(request);
        var subject = new AdmissionMatchContext(request, registry.current(), authorizer);
        for (int index = 0; index < hooks.size(); index++) {
            AdmissionWebhook hook = hooks.get(index);
            ServedResource version = hook.match(subject);
            if (version == null || !rounds.includes(hook.id())) {
                continue;
            }
            AdmissionReviewRequest question = caller.question(hook, true, subject, version);
            AdmissionResponse answer = WebhookLatencyTracker.of(() -> caller.ask(question));
            if (answer == null) {
                int round = request.reinvocation().again() ? 1 : 0;
                AdmissionWebhookInvoker.note("mutation", round, index, hook);
            } else if (carryOut(answer, hook, subject, version)) {
                rounds.changed();
                subject = new AdmissionMatchContext(request, registry.current(), authorizer);
            }
            AdmissionTrace.credit(hook.name(), request);
            if (hook.reinvocable()) {
                rounds.asked(hook.id());
            }
        }
        rounds.end();
    }

    /** Whether the object changed. */
    private static boolean carryOut(AdmissionResponse answer, AdmissionWebhook hook, AdmissionMatchContext subject, ServedResource version) {
        answer.report(subject.request());
        if (answer.refusal() != null) {
            throw answer.refusal();
        }
        return !answer.patch().isEmpty()
                && WebhookPatchApplier.apply(answer.patch(), hook, subject, version);
    }

    @Override
    public void validate(AdmissionRequest request) {
        source.check(request);
    }
}
