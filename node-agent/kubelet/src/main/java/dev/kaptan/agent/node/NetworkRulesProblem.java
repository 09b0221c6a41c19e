package dev.kaptan.agent.node;

/**
 * Why the host's nftables rules are not all in effect.
 *
 * @param cause what has failed, and the remedy if one is known
 */
public record NetworkRulesProblem(Impact impact, String cause) {

    /** The first attempt to install the rules has not finished. */
    public static final NetworkRulesProblem PENDING =
            new NetworkRulesProblem(Impact.UNKNOWN, "the rules have not been written yet");

    /** What does not work. */
    public enum Impact {
        UNKNOWN(""),
        NO_RULES("Services do not work and NetworkPolicies are not enforced: "),
        RELAYED(
                "NetworkPolicies are not enforced, and Services hide the addresses of their"
                        + " clients: "),
        FIREWALL("a firewall may drop the traffic of Pods: ");

        private final String summary;

        Impact(String summary) {
            this.summary = summary;
        }
    }

    /** Returns the impact and the cause as one sentence. */
    String message() {
        return impact.summary + cause;
    }
}
