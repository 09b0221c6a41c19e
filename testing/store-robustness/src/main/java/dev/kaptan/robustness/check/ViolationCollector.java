package dev.kaptan.robustness.check;

import java.util.ArrayList;
import java.util.List;

/** Collects the first hundred violations. */
final class ViolationCollector {

    private static final int MAX_VIOLATIONS = 100;

    private final List<Violation> found = new ArrayList<>();

    void add(Violation.Kind kind, String text, Object... arguments) {
        if (found.size() < MAX_VIOLATIONS) {
            found.add(new Violation(kind, text.formatted(arguments)));
        }
    }

    List<Violation> all() {
        return List.copyOf(found);
    }
}
