package dev.kaptan.api.engine.admission.mutation;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.ChainReinvocationState;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.Set;

/**
 * Tracks which webhooks or policies must be reinvoked for one write: those that allow reinvocation
 * and ran before a later mutation. Not thread-safe.
 */
public final class MutatorReinvocationTracker {

    private final Set<String> invoked = new HashSet<>();
    private final Set<String> due = new HashSet<>();
    private @Nullable ChainReinvocationState reinvocation;
    private @Nullable ObjectNode object;
    private @Nullable ObjectNode last;

    /** Starts a round of webhook or policy calls: the first one or the reinvocation. */
    public void begin(AdmissionAttributes request) {
        reinvocation = request.reinvocation();
        object = request.object();
        if (reinvocation.isReinvocation() && last != null && !last.equals(object)) {
            markForReinvocation();
        }
    }

    private void markForReinvocation() {
        due.addAll(invoked);
        invoked.clear();
    }

    /** Returns whether to invoke the webhook or policy with this ID in the current round. */
    public boolean shouldInvoke(String id) {
        return reinvocation == null || !reinvocation.isReinvocation() || due.contains(id);
    }

    /** Records that a reinvocable webhook or policy has seen the object. */
    public void recordInvocation(String id) {
        invoked.add(id);
    }

    /** Records a mutation, which triggers a second round of all plugins. */
    public void recordMutation() {
        markForReinvocation();
        if (reinvocation != null) {
            reinvocation.request();
        }
    }

    /** Ends the round. Later mutations by other plugins trigger reinvocation. */
    public void end() {
        if (!invoked.isEmpty() && object != null) {
            last = object.deepCopy();
        }
    }
}
