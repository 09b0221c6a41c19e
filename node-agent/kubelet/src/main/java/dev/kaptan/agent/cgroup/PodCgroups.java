package dev.kaptan.agent.cgroup;

import dev.kaptan.agent.spec.PodResources;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** The cgroups of a node's Pods. Only a Pod's worker calls the methods for that Pod. */
public interface PodCgroups {

    /** The sandbox label that holds the path of the Pod's cgroup, if it has one. */
    String PATH_LABEL = "dev.kaptan.pod.cgroup";

    /** For simulated nodes. */
    PodCgroups NONE =
            new PodCgroups() {
                @Override
                public SandboxSpec create(Pod pod, SandboxSpec sandbox) {
                    return sandbox;
                }

                @Override
                public Enforcement sync(Pod pod, @Nullable Sandbox sandbox, boolean resizing) {
                    return Enforcement.NONE;
                }

                @Override
                public void beginLimiting(Pod pod, Sandbox sandbox) {}

                @Override
                public void awaitLimits(String uid) {}

                @Override
                public void remove(String uid) {}
            };

    /**
     * What a Pod's cgroup enforces.
     *
     * @param resources those in force, or those that a Pod without a running sandbox is given; null
     *     if there are none
     * @param error why they are not those of the Pod's spec, or null
     */
    record Enforcement(@Nullable PodResources resources, @Nullable String error) {
        public static final Enforcement NONE = new Enforcement(null, null);
    }

    /** Creates the Pod's cgroup if possible, and returns the sandbox to run. */
    SandboxSpec create(Pod pod, SandboxSpec sandbox);

    /**
     * Sets the limits of a new sandbox's Pod while its first container is created, because a call
     * to systemd is slow. The next {@link #sync} reports a failure.
     */
    void beginLimiting(Pod pod, Sandbox sandbox);

    /** Waits for {@link #beginLimiting}. Must be called before a container starts. */
    void awaitLimits(String uid);

    /**
     * Applies the Pod's resources to its cgroup. Does no I/O if they are in force.
     *
     * @param sandbox the Pod's latest sandbox
     * @param resizing whether containers still have earlier resources. Limits are then only raised,
     *     because a Pod's must never be below those of its containers
     */
    Enforcement sync(Pod pod, @Nullable Sandbox sandbox, boolean resizing);

    /** Removes the cgroup of a Pod whose sandboxes have stopped. A failure is retried later. */
    void remove(String uid);
}
