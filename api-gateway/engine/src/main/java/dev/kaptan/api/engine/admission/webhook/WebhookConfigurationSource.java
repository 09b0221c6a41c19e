package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.match.CompilationCache;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;

/**
 * Provides the webhooks of one configuration kind, ordered by configuration name. They are read
 * from the watch cache, so a new webhook takes effect shortly after its creation.
 */
final class WebhookConfigurationSource {

    private static final String GROUP = "admissionregistration.k8s.io";

    /** The resources for which webhooks are never called. */
    private static final Set<String> EXEMPT =
            Set.of(
                    "mutatingwebhookconfigurations",
                    "validatingwebhookconfigurations",
                    "mutatingadmissionpolicies",
                    "mutatingadmissionpolicybindings",
                    "validatingadmissionpolicies",
                    "validatingadmissionpolicybindings");

    private final ServedResource configurations;
    private final CompilationCache<List<AdmissionWebhook>> compilationCache =
            new CompilationCache<>(AdmissionWebhook::all);

    WebhookConfigurationSource(ServedResources resources, String plural) {
        this.configurations = resources.require(GROUP, "v1", plural);
    }

    /** Returns all webhooks that could match a write. */
    List<AdmissionWebhook> hooks(AdmissionAttributes request) {
        var kind = request.served().kind();
        if (kind.group().equals(GROUP) && EXEMPT.contains(kind.plural())) {
            return List.of();
        }
        List<CachedObject> all =
                configurations.cache().withOwnWrites().all(configurations.prefix(""));
        compilationCache.retainOnly(all);
        return all.isEmpty()
                ? List.of()
                : all.stream().flatMap(each -> compilationCache.get(each).stream()).toList();
    }

    /**
     * Validates a configuration's match conditions.
     *
     * @throws ApiException Invalid if one does not compile
     */
    void check(AdmissionAttributes request) {
        ObjectNode configuration = request.object();
        if (configuration == null
                || !request.served().kind().equals(configurations.kind())
                || isUnchanged(configuration.path("webhooks"), request.oldObject())) {
            return;
        }
        List<Cause> errors = AdmissionWebhook.checkConditions(configuration);
        if (!errors.isEmpty()) {
            var kind = configurations.kind();
            throw ApiException.invalid(kind.group(), kind.kind(), request.name(), errors);
        }
    }

    private static boolean isUnchanged(JsonNode webhooks, @Nullable ObjectNode old) {
        return old != null && old.path("webhooks").equals(webhooks);
    }
}
