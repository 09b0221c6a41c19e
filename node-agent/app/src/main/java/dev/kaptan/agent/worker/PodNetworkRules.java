package dev.kaptan.agent.worker;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Applies the host's packet rules for Pods. */
public interface PodNetworkRules {

    /** Does nothing, for hosts whose rules are managed elsewhere or do not exist. */
    PodNetworkRules NONE =
            new PodNetworkRules() {
                @Override
                public void admit(Pod pod, String address) {}

                @Override
                public @Nullable String enforcePolicies(Pod pod, String address) {
                    return null;
                }
            };

    /** Installs the rules for a Pod that has an IP address but no containers yet. */
    void admit(Pod pod, String address);

    /**
     * Called before each container starts.
     *
     * @return why the NetworkPolicies that select the Pod are not enforced; null if they are, or if
     *     none selects it
     */
    @Nullable String enforcePolicies(Pod pod, String address);
}
