package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.match.AdmissionMatchContext;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.webhook.WebhookLatencyTracker;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Upstream's ValidatingAdmissionWebhook: calls all matching webhooks concurrently. Any of them may
 * reject the write.
 */
public final class ValidatingAdmissionWebhook implements ValidatingAdmissionPlugin {

    private final ResourceRegistry registry;
    private final Authorizer authorizer;
    private final AdmissionWebhookInvoker caller;
    private final WebhookConfigurationSource source;

    public ValidatingAdmissionWebhook(
            ResourceRegistry registry, Authorizer authorizer, AdmissionWebhookInvoker caller) {
        this.registry = registry;
        this.authorizer = authorizer;
        this.caller = caller;
        this.source =
                new WebhookConfigurationSource(
                        registry.current(), "validatingwebhookconfigurations");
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
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        source.check(request);
        List<AdmissionWebhook> hooks = source.hooks(request);
        if (hooks.isEmpty() || !caller.isServing()) {
            return;
        }
        var matchContext = new AdmissionMatchContext(request, registry.current(), authorizer);
        var reviewRequests = new ArrayList<AdmissionReviewRequest>();
        for (AdmissionWebhook hook : hooks) {
            ServedResource version = hook.match(matchContext);
            if (version != null) {
                reviewRequests.add(caller.buildReview(hook, false, matchContext, version));
            }
        }
        List<@Nullable AdmissionResponse> responses =
                WebhookLatencyTracker.measure(() -> callAll(reviewRequests));
        for (int index = 0; index < responses.size(); index++) {
            AdmissionResponse admissionResponse = responses.get(index);
            if (admissionResponse == null) {
                AdmissionWebhookInvoker.recordFailedOpen(
                        "validating", 0, index, reviewRequests.get(index).hook());
                continue;
            }
            admissionResponse.report(request);
            AdmissionTrace.attributeTo(reviewRequests.get(index).hook().name(), request);
            if (admissionResponse.rejection() != null) {
                throw admissionResponse.rejection();
            }
        }
    }

    /** Returns one response per request; null for a webhook that failed open. */
    private List<@Nullable AdmissionResponse> callAll(List<AdmissionReviewRequest> reviewRequests) {
        var responses = new ArrayList<@Nullable AdmissionResponse>();
        if (reviewRequests.size() < 2) {
            reviewRequests.forEach(reviewRequest -> responses.add(caller.call(reviewRequest)));
            return responses;
        }
        try (var threads = BlockingIoThreads.perTask("webhook")) {
            List<Future<@Nullable AdmissionResponse>> requested =
                    reviewRequests.stream()
                            .map(reviewRequest -> threads.submit(() -> caller.call(reviewRequest)))
                            .toList();
            requested.forEach(each -> responses.add(result(each)));
            return responses;
        }
    }

    private static @Nullable AdmissionResponse result(
            Future<@Nullable AdmissionResponse> requested) {
        try {
            return requested.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ApiException rejection
                    ? rejection
                    : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.timeout("request did not complete within requested timeout", 0);
        }
    }
}
