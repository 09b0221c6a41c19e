package dev.kaptan.api.model.builtin.event;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The strategy for core Events, the storage version. */
public final class CoreEventStrategy implements KindStrategy {
    private static final int MAX_NAME_LENGTH = 128;
    private static final int MAX_MESSAGE_LENGTH = 1024;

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
    public boolean requiresQualifiedFinalizers() {
        return false;
    }

    @Override
    public void validateCreate(Field event) {

        validate(event, "reportingComponent");
    }

    /**
     * Validates an Event in the core format. One with an {@code eventTime} must say who reported
     * what.
     *
     * @param controllerPath the name of {@code reportingComponent} in the client's API version
     */
    static void validate(Field event, String controllerPath) {
        boolean isTimed = event.get("eventTime").isSet();
        Field own = event.get("metadata", "namespace");
        Field involved = event.get("involvedObject", "namespace");
        boolean fits =
                involved.isEmpty()
                        ? own.is("default") || isTimed && own.is("kube-system")
                        : isTimed || own.is(involved.text());
        if (!fits) {
            involved.invalid(involved.text(), "does not match event.namespace");
        }
        if (isTimed) {
            Field controller = event.get("reportingComponent").reportedAt(controllerPath);
            controller.require();
            controller.check(NameValidation::qualifiedName);
            Stream.of("reportingInstance", "action", "reason")
                    .map(event::get)
                    .forEach(field -> {
                        field.require();
                        limit(field, MAX_NAME_LENGTH);
                    });
            limit(event.get("message"), MAX_MESSAGE_LENGTH);
        }
    }

    private static void limit(Field field, int max) {
        if (field.text().getBytes(StandardCharsets.UTF_8).length > max) {
            field.invalid("", "can have at most " + max + " characters");
        }
    }
}
