package dev.kaptan.agent.worker;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** The rules of the host's network. */
public interface PodNetworkRules {

    /** Nothing has to be done where others have the rules, or where there are none. */
    PodNetworkRules OPEN =
            new PodNetworkRules() {
                @Override
                public void admit(Pod pod, String address) {}

                @Override
                public @Nullable String enforcePolicies(Pod pod, String address) {
                    return null;
                }
            };

    /** Makes the rules for a Pod hold, which has an address but no containers yet. */
    void admit(Pod pod, String address);

    /**
     * Called before each container starts.
     *
     * @return why the NetworkPolicies that select the Pod are not enforced; null if they are, or if
     *     none selects it
     */
    @Nullable String enforcePolicies(Pod pod, String address);
}
