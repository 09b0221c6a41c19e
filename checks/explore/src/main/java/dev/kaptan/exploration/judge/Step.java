package dev.kaptan.exploration.judge;

import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.state.ObjectState;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** What the user does before the cluster settles. */
public sealed interface Step {
    /** No node can pull this image. */
    String MISSING_IMAGE = "kaptan-missing-image:1";

    /**
     * Starts the operator.
     *
     * @param keepsJobsRunning whether the Pods of Jobs run forever, rather than succeed
     */
    record Start(boolean keepsJobsRunning) implements Step {}

    /** Creates, patches and deletes objects, so that one list of them becomes the other. */
    record Apply(List<Manifest> from, List<Manifest> to) implements Step {
        public Apply reversed() {
            return new Apply(to, from);
        }
    }

    /** Creates the samples, and runs the user's own test. */
    record Test(Apply samples) implements Step {}

    /**
     * Finds out which edits the API server and the webhooks accept.
     *
     * @param edits by ID
     */
    record DryRun(Map<String, Apply> edits) implements Step {}

    record DeleteNamespaces(List<String> names) implements Step {}

    /**
     * Changes or deletes an object of the operator.
     *
     * @param object an {@link ObjectState#name}
     * @param pointer the JSON pointer of the field to change; null to delete the object
     */
    record Damage(String object, @Nullable String pointer) implements Step {}

    /** Kills the operator, and starts it again. */
    record Restart() implements Step {}
}
