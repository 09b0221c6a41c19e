package dev.kaptan.plugin.scheduler;

import java.util.List;
import java.util.Map;

/**
 * A Node with its Pods, like upstream's {@code framework.NodeInfo}. Immutable. {@link Handle#nodes}
 * has the complete object. The scheduler implements this interface, and later releases may add
 * methods.
 */
public interface NodeInfo {

    /** Returns {@code metadata.name}. */
    String name();

    /** Returns {@code metadata.labels}. */
    Map<String, String> labels();

    /**
     * Returns the Pods on the Node, including those that are still being bound, as an unmodifiable
     * list.
     */
    List<? extends PodInfo> pods();

    /** Returns {@code status.allocatable}, for the resources of {@link PodInfo#request}. */
    long allocatable(String resource);

    /** Returns the sum of {@link PodInfo#request} over the Node's {@link #pods}. */
    long requested(String resource);
}
