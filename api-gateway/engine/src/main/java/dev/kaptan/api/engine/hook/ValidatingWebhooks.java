package dev.kaptan.api.engine.hook;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.match.Subject;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.engine.webhook.WebhookTime;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.WaitingThreads;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Upstream's ValidatingAdmissionWebhook: all webhooks that match are asked at the same time, and
 * any of them may refuse the write.
 */
public final class ValidatingWebhooks implements AdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final HookCaller caller;
    private final HookSource source;

    public ValidatingWebhooks(ResourceRegistry registry, Authorizer authorizer, HookCaller caller) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.caller = caller;
        this.source = new HookSource(registry.current(), "validatingwebhookconfigurations");
    }

    @Override
    public String name() {
        return "ValidatingAdmissionWebhook";
    }

    @Override
    public boolean handles(Operation operation) {
        return true;
    }

    @Override
    public void validate(AdmissionRequest request) {
        source.check(request);
        List<Hook> hooks = source.hooks(request);
        if (hooks.isEmpty() || !caller.serving()) {
            return;
        }
        var subject = new Subject(request, registry.current(), authorizer);
        var questions = new ArrayList<Question>();
        for (Hook hook : hooks) {
            Resource version = hook.match(subject);
            if (version != null) {
                questions.add(caller.question(hook, false, subject, version));
            }
        }
        List<@Nullable Answer> answers = WebhookTime.of(() -> answers(questions));
        for (int index = 0; index < answers.size(); index++) {
            Answer answer = answers.get(index);
            if (answer == null) {
                HookCaller.note("validating", 0, index, questions.get(index).hook());
                continue;
            }
            answer.report(request);
            AdmissionTrace.credit(questions.get(index).hook().name(), request);
            if (answer.refusal() != null) {
                throw answer.refusal();
            }
        }
    }

    /** One for each question; null where there is none and the webhook can be done without. */
    private List<@Nullable Answer> answers(List<Question> questions) {
        var answers = new ArrayList<@Nullable Answer>();
        if (questions.size() < 2) {
            questions.forEach(question -> answers.add(caller.ask(question)));
            return answers;
        }
        try (var threads = WaitingThreads.perTask("webhook")) {
            List<Future<@Nullable Answer>> asked =
                    questions.stream()
                            .map(question -> threads.submit(() -> caller.ask(question)))
                            .toList();
            asked.forEach(each -> answers.add(result(each)));
            return answers;
        }
    }

    private static @Nullable Answer result(Future<@Nullable Answer> asked) {
        try {
            return asked.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ApiException refusal
                    ? refusal
                    : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.timeout("request did not complete within requested timeout", 0);
        }
    }
}
