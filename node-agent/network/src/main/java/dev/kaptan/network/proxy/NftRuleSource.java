package dev.kaptan.network.proxy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Contributes rules other than those for Services to the host's nftables table. */
public interface NftRuleSource {

    /** A source without rules. */
    NftRuleSource NONE = of(List.of());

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
    Map<String, List<NftElementClaim>> drainChanges() throws InterruptedException;

    /**
     * Called after each successful write, from the thread that drains the changes.
     *
     * @param bridges the names of the host's Pod bridges
     */
    default void afterWrite(Set<String> bridges) throws InterruptedException {}

    /** Combines sources whose owners differ. */
    static NftRuleSource of(List<NftRuleSource> sources) {
        return new NftRuleSource() {
            @Override
            public void start(Runnable onChange) {
                sources.forEach(each -> each.start(onChange));
            }

            @Override
            public boolean ready() {
                return sources.stream().allMatch(NftRuleSource::ready);
            }

            @Override
            public Map<String, List<NftElementClaim>> drainChanges() throws InterruptedException {
                var all = new HashMap<String, List<NftElementClaim>>();
                for (var source : sources) {
                    all.putAll(source.drainChanges());
                }
                return all;
            }

            @Override
            public void afterWrite(Set<String> bridges) throws InterruptedException {
                for (var source : sources) {
                    source.afterWrite(bridges);
                }
            }
        };
    }
}
