package dev.kaptan.api.engine.hook;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.match.Subject;
import dev.kaptan.api.engine.mutation.Rounds;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.engine.webhook.WebhookTime;

import java.util.List;

/**
 * Upstream's MutatingAdmissionWebhook: webhooks that match are asked one after the other, each
 * about what the last one made of the object.
 */
public final class MutatingWebhooks implements AdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final HookCaller caller;
    private final HookSource source;

    public MutatingWebhooks(ResourceRegistry registry, Authorizer authorizer, HookCaller caller) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.caller = caller;
        this.source = new HookSource(registry.current(), "mutatingwebhookconfigurations");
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
        List<Hook> hooks = source.hooks(request);
        if (hooks.isEmpty() || !caller.serving()) {
            return;
        }
        Rounds rounds = request.reinvocation().memory(Rounds.class, Rounds::new);
        rounds.begin(request);
        var subject = new Subject(request, registry.current(), authorizer);
        for (int index = 0; index < hooks.size(); index++) {
            Hook hook = hooks.get(index);
            Resource version = hook.match(subject);
            if (version == null || !rounds.includes(hook.id())) {
                continue;
            }
            Question question = caller.question(hook, true, subject, version);
            Answer answer = WebhookTime.of(() -> caller.ask(question));
            if (answer == null) {
                int round = request.reinvocation().again() ? 1 : 0;
                HookCaller.note("mutation", round, index, hook);
            } else if (carryOut(answer, hook, subject, version)) {
                rounds.changed();
                subject = new Subject(request, registry.current(), authorizer);
            }
            AdmissionTrace.credit(hook.name(), request);
            if (hook.reinvocable()) {
                rounds.asked(hook.id());
            }
        }
        rounds.end();
    }

    /** Whether the object changed. */
    private static boolean carryOut(Answer answer, Hook hook, Subject subject, Resource version) {
        answer.report(subject.request());
        if (answer.refusal() != null) {
            throw answer.refusal();
        }
        return !answer.patch().isEmpty()
                && PatchedObject.apply(answer.patch(), hook, subject, version);
    }

    @Override
    public void validate(AdmissionRequest request) {
        source.check(request);
    }
}
