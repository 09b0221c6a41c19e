package dev.kaptan.api.model.builtin.event;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for core Events, the storage version. */
public final class CoreEventStrategy implements KindStrategy {

    @Override
    public void applyDefaults(ObjectNode event) {
        for (String field : List.of("reportingComponent", "reportingInstance")) {
            if (!event.has(field)) {
                event.put(field, "");
            }
        }
        Json.ensureObject(event, "source");
        Json.ensureObject(event, "involvedObject");
    }

    /** Accepts any path segment, because Event names derive from object names of any kind. */
    @Override
    public List<String> validateName(String name) {
        return NameValidation.pathSegment(name);
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public List<Cause> validateCreate(ObjectNode event) {
        return validateNamespace(event, "involvedObject");
    }

    /**
     * Validates an Event's namespace. An Event about a cluster-scoped object must be in {@code
     * default} or {@code kube-system}. Any other Event without {@code eventTime} must be in the
     * involved object's namespace.
     */
    static List<Cause> validateNamespace(ObjectNode event, String referenceField) {
        var errors = new FieldErrors();
        String own = Json.text(event, "metadata", "namespace");
        String namespace = Json.text(event, referenceField, "namespace");
        boolean cluster = namespace.isEmpty();
        boolean timed = !event.path("eventTime").asString("").isEmpty();
        boolean fits =
                cluster
                        ? List.of("default", "kube-system").contains(own)
                        : timed || own.equals(namespace);
        if (!fits) {
            errors.invalid(
                    referenceField + ".namespace", namespace, "does not match event.namespace");
        }
        return errors.causes();
    }
}
