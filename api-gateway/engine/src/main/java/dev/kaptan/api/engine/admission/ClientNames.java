package dev.kaptan.api.engine.admission;

import dev.kaptan.api.model.names.NameValidation;

import java.util.Optional;

/** The names that the client of upstream's admission plugins refuses to look up. */
final class ClientNames {
    private ClientNames() {}

    static Optional<String> problem(String name) {
        if (name.isEmpty()) {
            return Optional.of("resource name may not be empty");
        }
        var messages = NameValidation.pathSegment(name);
        return messages.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "invalid resource name \"%s\": [%s]"
                                .formatted(name, String.join(" ", messages)));
    }
}
