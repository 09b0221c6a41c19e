package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Resolves RuntimeClasses to runtime handlers. Calls may block on the API server. */
@FunctionalInterface
public interface RuntimeClassResolver {

    /**
     * Returns the runtime handler of a RuntimeClass.
     *
     * @throws PodConfigException if the class does not exist or cannot be read
     */
    String handler(String name);

    /**
     * Returns the runtime handler for a Pod, or null for the default runtime.
     *
     * @throws PodConfigException if the Pod's RuntimeClass does not exist or cannot be read
     */
    default @Nullable String handlerOf(Pod pod) {
        var name = pod.getSpec().getRuntimeClassName();
        return name == null || name.isEmpty() ? null : handler(name);
    }
}
