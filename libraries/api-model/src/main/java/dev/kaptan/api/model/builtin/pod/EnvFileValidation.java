package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.names.PathValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates the environment variables that are read from files (KEP-3721). */
final class EnvFileValidation {

    private EnvFileValidation() {}

    static void validate(Field spec) {
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            for (Field container : spec.get(list).items()) {
                for (Field variable : container.get("env").items()) {
                    Field selector = variable.get("valueFrom", "fileKeyRef");
                    if (selector.isSet()) {
                        validateSelector(selector);
                        validateVolume(spec, selector.get("volumeName"));
                    }
                }
            }
        }
    }

    private static void validateSelector(Field selector) {
        selector.get("key").checkRequired(NameValidation::environmentVariable);
        selector.get("volumeName").checkRequired(NameValidation::dnsLabel);
        selector.get("path").checkRequired(PathValidation::withoutBacksteps);
    }

    private static void validateVolume(Field spec, Field name) {
        spec.get("volumes").items().stream()
                .filter(volume -> volume.get("name").is(name.text()))
                .findFirst()
                .ifPresentOrElse(
                        volume ->
                                name.or("")
                                        .invalidIf(
                                                !volume.has("emptyDir"),
                                                "referenced volume must be of type emptyDir"),
                        () -> name.notFound(""));
    }
}
