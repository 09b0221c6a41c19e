package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Map;

/** Contributes rules other than those for Services to the host's nftables table. */
public interface NftRuleSource {

    /** A source without rules. */
    NftRuleSource NONE =
            new NftRuleSource() {
                @Override
                public void start(Runnable onChange) {}

                @Override
                public boolean ready() {
                    return true;
                }

                @Override
                public Map<String, List<NftElementClaim>> drainChanges() {
                    return Map.of();
                }
            };

    /**
     * Starts the source.
     *
     * @param onChange called after every change
     */
    void start(Runnable onChange);

    /**
     * Returns whether this source has computed its rules. Until then, the rules from before the
     * agent restarted stay in place.
     */
    boolean ready();

    /**
     * Returns all claims of each owner that changed since the last call. A removed owner has an
     * empty list.
     */
    Map<String, List<NftElementClaim>> drainChanges();
}
