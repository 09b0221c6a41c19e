package dev.kaptan.controller.namespace;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The result of one attempt to delete a namespace's contents.
 *
 * @param remaining the number of remaining objects by resource, such as {@code pods.} or {@code
 *     deployments.apps}
 * @param finalizers the number of objects waiting for each finalizer, by name
 * @param undiscovered the group versions whose discovery failed
 * @param failures the error messages of individual resources
 * @param estimatedWait the estimated time until the remaining objects are gone
 */
record NamespaceDeletionResult(
        Map<String, Integer> remaining,
        Map<String, Integer> finalizers,
        List<String> undiscovered,
        List<String> failures,
        Duration estimatedWait) {
    NamespaceDeletionResult {
        remaining = Map.copyOf(remaining);
        finalizers = Map.copyOf(finalizers);
        undiscovered = List.copyOf(undiscovered);
        failures = List.copyOf(failures);
    }

    /** Returns whether the namespace is known to be empty. */
    boolean isEmpty() {
        return remaining.isEmpty() && undiscovered.isEmpty() && failures.isEmpty();
    }
}
