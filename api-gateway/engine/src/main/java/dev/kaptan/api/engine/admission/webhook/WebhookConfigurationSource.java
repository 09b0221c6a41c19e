package dev.kaptan.api.engine.admission.webhook;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.match.CompilationCache;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.FieldErrors;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;

/**
 * The webhooks of one kind of configuration, by the configurations' names. They are taken from the
 * watch cache: a new one is asked a moment after it was created.
 */
final class WebhookConfigurationSource {

    private static final String GROUP = "admissionregistration.k8s.io";

    /** What no webhook is asked about. */
    private static final Set<String> EXEMPT =
            Set.of(
                    "mutatingwebhookconfigurations",
                    "validatingwebhookconfigurations",
                    "mutatingadmissionpolicies",
                    "mutatingadmissionpolicybindings",
                    "validatingadmissionpolicies",
                    "validatingadmissionpolicybindings");

    private final ServedResource configurations;
    private final CompilationCache<List<AdmissionWebhook>> memory = new CompilationCache<>(AdmissionWebhook::all);

    WebhookConfigurationSource(ServedResources resources, String plural) {
        this.configurations = resources.require(GROUP, "v1", plural);
    }

    /** All webhooks that could be about a write. */
    List<AdmissionWebhook> hooks(AdmissionRequest request) {
        var kind = request.resource().kind();
        if (kind.group().equals(GROUP) && EXEMPT.contains(kind.plural())) {
            return List.of();
        }
        List<CachedObject> all =
                configurations.cache().withOwnWrites().all(configurations.prefix(""));
        memory.keep(all);
        return all.isEmpty()
                ? List.of()
                : all.stream().flatMap(each -> memory.get(each).stream()).toList();
    }

    /**
     * Refuses configurations whose conditions mean nothing.
     *
     * @throws ApiException Invalid
     */
    void check(AdmissionRequest request) {
        ObjectNode configuration = request.object();
        if (configuration == null
                || !request.resource().kind().equals(configurations.kind())
                || isOld(configuration.path("webhooks"), request.old())) {
            return;
        }
        FieldErrors errors = AdmissionWebhook.checkConditions(configuration);
        if (!errors.isEmpty()) {
            var kind = configurations.kind();
            throw ApiException.invalid(kind.group(), kind.kind(), request.name(), errors.causes());
        }
    }

    private static boolean isOld(JsonNode webhooks, @Nullable ObjectNode old) {
        return old != null && old.path("webhooks").equals(webhooks);
    }
}
