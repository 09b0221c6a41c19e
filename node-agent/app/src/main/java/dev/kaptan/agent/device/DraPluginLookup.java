package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimInfo.PreparedDevice;
import dev.kaptan.agent.plugin.PluginDriverException;

import java.util.List;

/** Looks up DRA drivers by name. */
public abstract class DraPluginLookup {

    /** For simulated nodes: every device is prepared immediately. */
    public static final DraPluginLookup SIMULATED =
            new DraPluginLookup() {
                @Override
                DraPluginClient require(String name) {
                    return new DraPluginClient() {
                        @Override
                        public List<PreparedDevice> prepare(ClaimInfo claimInfo) {
                            return List.of();
                        }

                        @Override
                        public void unprepare(ClaimInfo claimInfo) {}
                    };
                }
            };

    /**
     * @throws PluginDriverException with upstream's message if there is no such driver
     */
    abstract DraPluginClient require(String name) throws PluginDriverException;
}
