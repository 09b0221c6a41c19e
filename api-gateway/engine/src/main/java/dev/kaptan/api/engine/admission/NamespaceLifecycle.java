package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Rejects new objects in missing or terminating Namespaces, and prevents deletion of the system
 * Namespaces.
 */
public final class NamespaceLifecycle
        implements MutatingAdmissionPlugin, ValidatingAdmissionPlugin {

    private static final Set<String> UNDELETABLE = Set.of("default", "kube-system", "kube-public");

    /**
     * The time within which caches are assumed to see a deletion; upstream's {@code
     * forceLiveLookupTTL}.
     */
    private static final Duration CACHE_DELAY = Duration.ofSeconds(30);

    private final ServedResource namespaces;
    private final Clock clock;

    /**
     * Recently deleted namespaces that the cache may still show, with the time of their deletion.
     */
    private final Map<String, Instant> deletions = new ConcurrentHashMap<>();

    public NamespaceLifecycle(ServedResources resources, Clock clock) {
        this.namespaces = resources.require("", "v1", "namespaces");
        this.clock = clock;
    }

    @Override
    public void mutate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (request.operation() == Operation.CREATE && request.served().kind().namespaced()) {
            requireActiveNamespace(request);
        }
    }

    @Override
    public void validate(AdmissionRequest view) {
        var request = AdmissionAttributes.of(view);
        if (request.operation() != Operation.DELETE || !request.isFor("", "namespaces")) {
            return;
        }
        if (UNDELETABLE.contains(request.name())) {
            throw request.forbidden("this namespace may not be deleted");
        }
        Instant now = clock.instant();
        deletions.values().removeIf(time -> time.plus(CACHE_DELAY).isBefore(now));
        deletions.put(request.name(), now);
    }

    private void requireActiveNamespace(AdmissionAttributes request) {
        String name = request.namespace();
        StoredObject namespace =
                namespaces.readCachedIf(
                        namespaces.key("", name),
                        known -> !MetadataFields.isDeleting(known) && !deletions.containsKey(name));
        if (namespace == null) {
            throw ApiException.notFound("", "namespaces", name);
        }
        if (MetadataFields.isDeleting(namespace.object())) {
            throw terminating(request, name);
        }
    }

    private static ApiException terminating(AdmissionAttributes request, String namespace) {
        return request.forbidden(
                        "unable to create new content in namespace %s because it is being terminated"
                                .formatted(namespace))
                .withCause(
                        new Cause(
                                "NamespaceTerminating",
                                "namespace %s is being terminated".formatted(namespace),
                                "metadata.namespace"));
    }
}
