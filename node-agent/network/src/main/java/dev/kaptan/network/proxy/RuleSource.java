package dev.kaptan.network.proxy;

import java.util.List;
import java.util.Map;

/** Has a part in the host's table beside Services. */
public interface RuleSource {

    /** No part at all. */
    RuleSource NONE =
            new RuleSource() {
                @Override
                public void start(Runnable wake) {}

                @Override
                public boolean ready() {
                    return true;
                }

                @Override
                public Map<String, List<RuleClaim>> changes() {
                    return Map.of();
                }
            };

    /**
     * @param wake to be called after every change
     */
    void start(Runnable wake);

    /** Whether its part is known; until then the kernel keeps what an earlier process has left. */
    boolean ready();

    /** What changed since the last call: all claims of an owner, none where it is gone. */
    Map<String, List<RuleClaim>> changes();
}
