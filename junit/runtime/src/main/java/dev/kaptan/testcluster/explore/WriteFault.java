package dev.kaptan.testcluster.explore;

import dev.kaptan.junit.internal.InjectionPoint;

import java.util.Locale;
import java.util.stream.Stream;

/** The faults that an exploration injects at a write. */
enum WriteFault {
    RESTART_BEFORE("restart before"),
    RESTART_AFTER("restart after"),
    LOST_RESPONSE("lost response to"),
    CONFLICT("conflict at"),
    STALE_CACHE("stale cache after");

    private final String description;

    WriteFault(String description) {
        this.description = description;
    }

    InjectionPoint at(OperatorWrite write) {
        return new InjectionPoint(prefix() + write.id(), description + " " + write);
    }

    private String prefix() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ":";
    }

    /**
     * Returns the fault that an injection point's ID starts with.
     *
     * @throws IllegalArgumentException if there is none
     */
    static WriteFault of(String id) {
        return Stream.of(values())
                .filter(each -> id.startsWith(each.prefix()))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "'%s' is not the ID of a fault; IDs start with one of %s"
                                        .formatted(
                                                id,
                                                Stream.of(values())
                                                        .map(WriteFault::prefix)
                                                        .toList())));
    }
}
