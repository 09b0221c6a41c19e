package dev.kaptan.api.engine.admission.mutation;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.Reinvocation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.Set;

/**
 * Which webhooks or policies see one write again: those that want to and saw it before somebody
 * else changed the object. For one thread.
 */
public final class ReinvocationContext {

    private final Set<String> asked = new HashSet<>();
    private final Set<String> due = new HashSet<>();
    private @Nullable Reinvocation reinvocation;
    private @Nullable ObjectNode object;
    private @Nullable ObjectNode last;

    /** Begins the first or the second look at a write. */
    public void begin(AdmissionRequest request) {
        reinvocation = request.reinvocation();
        object = request.object();
        if (reinvocation.again() && last != null && !last.equals(object)) {
            askAgain();
        }
    }

    private void askAgain() {
        due.addAll(asked);
        asked.clear();
    }

    /**
     * @param id of a webhook or policy
     */
    public boolean includes(String id) {
        return reinvocation == null || !reinvocation.again() || due.contains(id);
    }

    /** A webhook or policy that wants to look again has seen the object. */
    public void asked(String id) {
        asked.add(id);
    }

    /** One of them changed the object, which all plug-ins look at once more. */
    public void changed() {
        askAgain();
        if (reinvocation != null) {
            reinvocation.want();
        }
    }

    /** What plug-ins change from here on is a reason to look again. */
    public void end() {
        if (!asked.isEmpty() && object != null) {
            last = object.deepCopy();
        }
    }
}
