package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionPlugin;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.extension.webhook.WebhookLatencyTracker;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Upstream's ValidatingAdmissionWebhook: all webhooks that match are asked at the same time, and
 * any of them may refuse the write.
 */
public final class ValidatingAdmissionWebhook implements AdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final AdmissionWebhookInvoker caller;
    private final WebhookConfigurationSource source;

    public ValidatingAdmissionWebhook(ResourceRegistry registry, Authorizer authorizer, AdmissionWebhookInvoker caller) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.caller = caller;
        this.source = new WebhookConfigurationSource(registry.current(), "validatingwebhookconfigurations");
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
        List<AdmissionWebhook> hooks = source.hooks(request);
        if (hooks.isEmpty() || !caller.serving()) {
            return;
        }
        var subject = new AdmissionMatchContext(request, registry.current(), authorizer);
        var questions = new ArrayList<AdmissionReviewRequest>();
        for (AdmissionWebhook hook : hooks) {
            ServedResource version = hook.match(subject);
            if (version != null) {
                questions.add(caller.question(hook, false, subject, version));
            }
        }
        List<@Nullable AdmissionResponse> answers = WebhookLatencyTracker.of(() -> answers(questions));
        for (int index = 0; index < answers.size(); index++) {
            AdmissionResponse answer = answers.get(index);
            if (answer == null) {
                AdmissionWebhookInvoker.note("validating", 0, index, questions.get(index).hook());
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
    private List<@Nullable AdmissionResponse> answers(List<AdmissionReviewRequest> questions) {
        var answers = new ArrayList<@Nullable AdmissionResponse>();
        if (questions.size() < 2) {
            questions.forEach(question -> answers.add(caller.ask(question)));
            return answers;
        }
        try (var threads = BlockingIoThreads.perTask("webhook")) {
            List<Future<@Nullable AdmissionResponse>> asked =
                    questions.stream()
                            .map(question -> threads.submit(() -> caller.ask(question)))
                            .toList();
            asked.forEach(each -> answers.add(result(each)));
            return answers;
        }
    }

    private static @Nullable AdmissionResponse result(Future<@Nullable AdmissionResponse> asked) {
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
