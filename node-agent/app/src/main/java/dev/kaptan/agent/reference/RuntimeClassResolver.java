package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/**
 * The RuntimeClassResolver of the cluster. Calls may block on the API.
 */
@FunctionalInterface
public interface RuntimeClassResolver {

    /**
     * What the container engine calls the runtime of a class.
     * @throws PodConfigException if there is no class of that name, or nobody can tell
     */
    String handler(String name);

    /**
     * What the engine shall run a Pod with; null for its default runtime.
     * @throws PodConfigException as {@link #handler}
     */
    default @Nullable String handlerOf(Pod pod) {
        var name = pod.getSpec().getRuntimeClassName();
        return name == null || name.isEmpty() ? null : handler(name);
    }
}
