package dev.kaptan.api.model.builtin.event;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.StorageConversion;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for {@code events.k8s.io} Events, which are stored as core Events. */
public final class EventsEventStrategy implements KindStrategy {

    private static final int MAX_NOTE_LENGTH = 1024;
    private static final int MAX_NAME_LENGTH = 128;

    @Override
    public StorageConversion storageConversion() {
        return new EventConversion();
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public List<Cause> validateCreate(ObjectNode event) {
        var errors = new FieldErrors();
        errors.addAll(CoreEventStrategy.validateNamespace(event, "regarding"));
        if (event.path("eventTime").asString("").isEmpty()) {
            errors.required("eventTime");
        }
        for (String field :
                List.of("reportingController", "reportingInstance", "action", "reason")) {
            String value = event.path(field).asString("");
            if (value.isEmpty()) {
                errors.required(field);
            } else if (value.length() > MAX_NAME_LENGTH) {
                errors.invalid(field, "", "can have at most 128 characters");
            }
        }
        String controller = event.path("reportingController").asString("");
        errors.invalid("reportingController", controller, NameValidation.qualifiedName(controller));
        String type = event.path("type").asString("");
        if (!List.of("Normal", "Warning").contains(type)) {
            errors.invalid("type", "", "has invalid value: " + type);
        }
        if (event.path("note").asString("").length() > MAX_NOTE_LENGTH) {
            errors.invalid("note", "", "can have at most 1024 characters");
        }
        return errors.causes();
    }
}
