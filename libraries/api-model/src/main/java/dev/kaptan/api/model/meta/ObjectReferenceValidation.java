package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

/** Validates references to objects of any kind as upstream does. */
public final class ObjectReferenceValidation {

    private ObjectReferenceValidation() {}

    /** Validates a reference that includes the API group of its kind. */
    public static void validateTyped(Field reference) {
        reference.get("apiGroup").checkIfSet(NameValidation::dnsSubdomain);
        validateKindAndName(reference);
    }

    public static void validateKindAndName(Field reference) {
        reference.get("kind").checkRequired(NameValidation::pathSegment);
        reference.get("name").checkRequired(NameValidation::pathSegment);
    }
}
