package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates owner references as upstream does. */
final class OwnerReferenceValidation {

    private OwnerReferenceValidation() {}

    static void validate(Field owners) {
        String controller = "";
        for (Field owner : owners.items()) {
            validateReference(owner);
            if (owner.get("controller").flag()) {
                String name = owner.get("kind").text() + "/" + owner.get("name").text();
                if (!controller.isEmpty()) {
                    owners.invalid(
                            "Only one reference can have Controller set to true. Found \"true\" in references for %s and %s"
                                    .formatted(controller, name));
                }
                controller = name;
            }
        }
    }

    private static void validateReference(Field owner) {
        Field version = owner.get("apiVersion");
        version.invalidIf(
                !version.isEmpty() && !version.text().matches("([^/]*/)?[^/]+"),
                "must be <group>/<version> or <version>");
        for (String name : List.of("apiVersion", "kind", "name", "uid")) {
            owner.get(name).require("must not be empty");
        }
        if (owner.get("kind").is("Event") && version.is("v1")) {
            owner.invalid("v1, Kind=Event", "/v1, Kind=Event is disallowed from being an owner");
        }
    }
}
