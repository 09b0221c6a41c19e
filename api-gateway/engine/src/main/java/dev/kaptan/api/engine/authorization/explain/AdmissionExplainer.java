package dev.kaptan.api.engine.authorization.explain;

import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.AdmissionTrace.PluginStep;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.authorization.Authorizer.Decision;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.function.Function;

/**
 * Finds out what admission makes of a write by rehearsing it (a dry run) in its user's name, with
 * that user's rights.
 */
final class AdmissionExplainer {

    /** What somebody must be able to list to hear which of several webhooks or policies it was. */
    private static final Map<String, String> SOURCES =
            Map.of(
                    "MutatingAdmissionWebhook", "mutatingwebhookconfigurations",
                    "ValidatingAdmissionWebhook", "validatingwebhookconfigurations",
                    "MutatingAdmissionPolicy", "mutatingadmissionpolicies");

    private final Authorizer authorizer;
    private final ResourceRegistry registry;
    private final Function<ApiRequest, ApiResponse> requests;

    /**
     * @param requests answers those about resources as it does for clients, without asking whether
     *     the user may
     */
    AdmissionExplainer(
            Authorizer authorizer,
            ResourceRegistry registry,
            Function<ApiRequest, ApiResponse> requests) {
        this.authorizer = authorizer;
        this.registry = registry;
        this.requests = requests;
    }

    /**
     * The outcome of the write that the question is about; null where that is no write to an
     * object, or not all of it is known.
     */
    @Nullable AdmissionOutcome explain(AdmissionQuery question, User asker) {
        Kind kind = question.kind();
        if (kind.storagePath().isEmpty()) {
            return null;
        }
        var trace = new AdmissionTrace();
        String failure = "";
        try {
            ApiRequest write = write(question);
            if (write == null) {
                return null;
            }
            new PermissionChecker(authorizer).require(question.user(), write.info());
            trace.during(() -> requests.apply(write));
        } catch (ApiException e) {
            failure = String.valueOf(e.getMessage());
        }
        return new AdmissionOutcome(
                trace.steps().stream().map(step -> visible(step, asker)).toList(), failure);
    }

    private @Nullable ApiRequest write(AdmissionQuery question) {
        var writes =
                new DryRunRequests(
                        question.kind(), question.user(), question.namespace(), question.name());
        var manifest = question.manifest();
        if (question.verb().equals("create")) {
            return manifest == null ? null : writes.create(manifest);
        }
        if (question.name().isEmpty()) {
            return null;
        }
        return switch (question.verb()) {
            case "update" ->
                    writes.update(manifest == null ? current(question) : Json.bytes(manifest));
            case "patch" -> manifest == null ? writes.patchNothing() : writes.apply(manifest);
            case "delete" -> writes.delete();
            default -> null;
        };
    }

    /** The object as it is, where the user may read it. */
    private byte[] current(AdmissionQuery question) {
        Kind kind = question.kind();
        var reading =
                new RequestInfo(
                        true,
                        "get",
                        "",
                        kind.group(),
                        kind.version(),
                        question.namespace(),
                        kind.plural(),
                        "",
                        question.name());
        new PermissionChecker(authorizer).require(question.user(), reading);
        ServedResource resource = registry.current().require(kind.group(), kind.version(), kind.plural());
        byte[] json = resource.json(resource.key(question.namespace(), question.name()));
        if (json == null) {
            throw ApiException.notFound(kind.group(), kind.plural(), question.name());
        }
        return json;
    }

    private PluginStep visible(PluginStep step, User asker) {
        String plural = SOURCES.get(step.plugin());
        if (plural == null || step.by().isEmpty()) {
            return step;
        }
        var listing =
                new RequestInfo(
                        true, "list", "", "admissionregistration.k8s.io", "v1", "", plural, "", "");
        return authorizer.authorize(asker, listing) instanceof Decision.Allowed
                ? step
                : new PluginStep(step.plugin(), "", step.changes(), step.warnings(), step.refusal());
    }
}
