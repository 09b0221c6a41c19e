package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.admission.AdmissionTrace;
import dev.kaptan.api.engine.admission.AdmissionTrace.PluginStep;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.function.Function;

/**
 * Determines what admission would do to a write by running it as a dry run, with its user's
 * identity and permissions.
 */
final class AdmissionExplainer {

    /** The resources that a user must be able to list to see which webhook or policy acted. */
    private static final Map<String, String> SOURCES =
            Map.of(
                    "MutatingAdmissionWebhook", "mutatingwebhookconfigurations",
                    "ValidatingAdmissionWebhook", "validatingwebhookconfigurations",
                    "MutatingAdmissionPolicy", "mutatingadmissionpolicies");

    private final Authorizer authorizer;
    private final ResourceRegistry registry;
    private final Function<ApiRequest, ApiResponse> requests;

    /** Creates an explainer. {@code requests} serves an API request without authorizing it. */
    AdmissionExplainer(
            Authorizer authorizer,
            ResourceRegistry registry,
            Function<ApiRequest, ApiResponse> requests) {
        this.authorizer = authorizer;
        this.registry = registry;
        this.requests = requests;
    }

    /**
     * Dry-runs the queried write and returns the outcome. Returns null if the kind is not stored,
     * or if the query is not a write or lacks the name or manifest that the write needs.
     */
    @Nullable AdmissionOutcome explain(AdmissionQuery query, User requester) {
        Kind kind = query.kind();
        if (kind.storagePath().isEmpty()) {
            return null;
        }
        var trace = new AdmissionTrace();
        String failure = "";
        try {
            ApiRequest write = write(query);
            if (write == null) {
                return null;
            }
            new PermissionChecker(authorizer).require(query.user(), write.info());
            trace.record(() -> requests.apply(write));
        } catch (ApiException e) {
            failure = String.valueOf(e.getMessage());
        }
        return new AdmissionOutcome(
                trace.steps().stream().map(step -> visible(step, requester)).toList(), failure);
    }

    private @Nullable ApiRequest write(AdmissionQuery query) {
        var writes =
                new DryRunRequests(query.kind(), query.user(), query.namespace(), query.name());
        var manifest = query.manifest();
        if (query.verb().equals("create")) {
            return manifest == null ? null : writes.create(manifest);
        }
        if (query.name().isEmpty()) {
            return null;
        }
        return switch (query.verb()) {
            case "update" ->
                    writes.update(manifest == null ? current(query) : Json.bytes(manifest));
            case "patch" -> manifest == null ? writes.emptyPatch() : writes.apply(manifest);
            case "delete" -> writes.delete();
            default -> null;
        };
    }

    /** Returns the current object, provided that the user may read it. */
    private byte[] current(AdmissionQuery query) {
        Kind kind = query.kind();
        var reading =
                new RequestInfo(
                        true,
                        "get",
                        "",
                        kind.group(),
                        kind.version(),
                        query.namespace(),
                        kind.plural(),
                        "",
                        query.name());
        new PermissionChecker(authorizer).require(query.user(), reading);
        ServedResource resource =
                registry.current().require(kind.group(), kind.version(), kind.plural());
        byte[] json = resource.json(resource.key(query.namespace(), query.name()));
        if (json == null) {
            throw ApiException.notFound(kind.group(), kind.plural(), query.name());
        }
        return json;
    }

    private PluginStep visible(PluginStep step, User requester) {
        String plural = SOURCES.get(step.plugin());
        if (plural == null || step.by().isEmpty()) {
            return step;
        }
        var listing =
                new RequestInfo(
                        true, "list", "", "admissionregistration.k8s.io", "v1", "", plural, "", "");
        return authorizer.authorize(requester, listing) instanceof Decision.Allowed
                ? step
                : new PluginStep(
                        step.plugin(), "", step.changes(), step.warnings(), step.rejection());
    }
}
