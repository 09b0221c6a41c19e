package dev.kaptan.agent.worker;

import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Installs the host's nftables rules for individual Pods, one address at a time. */
public interface PodNetworkRules {

    /** A no-op implementation, for hosts where this agent does not manage network rules. */
    PodNetworkRules NONE =
            new PodNetworkRules() {
                @Override
                public @Nullable String bindAddresses(Sandbox sandbox) {
                    return null;
                }

                @Override
                public void admit(Pod pod, String address) {}

                @Override
                public @Nullable String enforcePolicies(Pod pod, String container, String address) {
                    return null;
                }
            };

    /**
     * Ensures that a sandbox can send only from its own addresses. Called before each container
     * starts.
     *
     * @return the reason for a failure, or null
     */
    @Nullable String bindAddresses(Sandbox sandbox);

    /** Begins {@link #bindAddresses} in the background, so that it overlaps with other work. */
    default void beginBinding(Sandbox sandbox) {}

    /**
     * Returns whether containers on the Pod network must lack the default capability to send with
     * any address, because {@link #bindAddresses} cannot restrict them.
     */
    default boolean forbidsRawSockets() {
        return false;
    }

    /** Installs the rules for a Pod that has an IP address but no containers yet. */
    void admit(Pod pod, String address);

    /**
     * Ensures that the Pod's NetworkPolicies are enforced. Called before each container starts.
     *
     * @return the reason for a failure, or null on success or if no policy selects the Pod
     */
    @Nullable String enforcePolicies(Pod pod, String container, String address);
}
