package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimNote.Ready;
import dev.kaptan.agent.plugin.DriverException;

import java.util.List;

/** Finds drivers of devices by their names. */
public abstract class DriverChoice {

    /** Of a node whose containers only seem to run: every device is ready at once. */
    public static final DriverChoice SIMULATED =
            new DriverChoice() {
                @Override
                DriverCalls require(String name) {
                    return new DriverCalls() {
                        @Override
                        public List<Ready> prepare(ClaimNote note) {
                            return List.of();
                        }

                        @Override
                        public void unprepare(ClaimNote note) {}
                    };
                }
            };

    /**
     * @throws DriverException in upstream's words where there is no such driver
     */
    abstract DriverCalls require(String name) throws DriverException;
}
