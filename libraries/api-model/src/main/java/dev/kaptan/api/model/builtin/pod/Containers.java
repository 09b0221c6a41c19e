package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.stream.Stream;

/** Lists the containers of a Pod spec. */
final class Containers {
    private Containers() {}

    /** Returns the init, regular and ephemeral containers, in that order. */
    static List<Field> of(Field spec) {
        return Stream.of("initContainers", "containers", "ephemeralContainers")
                .flatMap(list -> spec.get(list).items().stream())
                .toList();
    }

    static boolean isWindows(Field spec) {
        return spec.get("os", "name").is("windows");
    }
}
