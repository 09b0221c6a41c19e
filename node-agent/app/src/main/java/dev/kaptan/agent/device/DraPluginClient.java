package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimInfo.PreparedDevice;

import java.io.IOException;
import java.util.List;

/** What a driver of devices is asked for. Idempotent, as the protocol has it. */
interface DraPluginClient {

    /** Makes the devices of a claim ready. */
    List<PreparedDevice> prepare(ClaimInfo note) throws IOException;

    /** Undoes {@link #prepare}, also where that failed. */
    void unprepare(ClaimInfo note) throws IOException;
}
