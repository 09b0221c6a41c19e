package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimInfo.PreparedDevice;
import dev.kaptan.agent.plugin.PluginDriverException;

import java.util.List;

/** Looks up DRA drivers by name. */
public abstract class DraPluginLookup {

    /** A lookup for simulated nodes, whose drivers succeed immediately without doing anything. */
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
     * Returns the client for the driver with the given name.
     *
     * @throws PluginDriverException with upstream's message if there is no such driver
     */
    abstract DraPluginClient require(String name) throws PluginDriverException;
}
