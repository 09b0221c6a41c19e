package dev.kaptan.plugin.scheduler;

import java.util.Map;

/**
 * A Pod as the scheduler sees it. Immutable. {@link Handle#pods} has the complete object. The
 * scheduler implements this interface, and later releases may add methods.
 */
public interface PodInfo {

    /** Returns {@code metadata.namespace}. */
    String namespace();

    /** Returns {@code metadata.name}. */
    String name();

    /** Returns {@code metadata.uid}. */
    String uid();

    /** Returns {@code metadata.labels}. */
    Map<String, String> labels();

    /** Returns {@code spec.priority}. */
    int priority();

    /**
     * Returns the Pod's effective request, including init containers and overhead; 0 if it has
     * none.
     *
     * @param resource {@code cpu} in millicores; {@code memory} or {@code ephemeral-storage} in
     *     bytes; or an extended resource, such as {@code example.com/gpu}, in whole units
     */
    long request(String resource);
}
