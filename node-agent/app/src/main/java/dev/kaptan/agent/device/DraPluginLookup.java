package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimInfo.PreparedDevice;
import dev.kaptan.agent.plugin.DriverException;

import java.util.List;

/** Finds drivers of devices by their names. */
public abstract class DraPluginLookup {

    /** Of a node whose containers only seem to run: every device is ready at once. */
    public static final DraPluginLookup SIMULATED =
            new DraPluginLookup() {
                @Override
                DraPluginClient require(String name) {
                    return new DraPluginClient() {
                        @Override
                        public List<PreparedDevice> prepare(ClaimInfo note) {
                            return List.of();
                        }

                        @Override
                        public void unprepare(ClaimInfo note) {}
                    };
                }
            };

    /**
     * @throws DriverException in upstream's words where there is no such driver
     */
    abstract DraPluginClient require(String name) throws DriverException;
}
