package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimNote.Ready;

import java.io.IOException;
import java.util.List;

/** What a driver of devices is asked for. Idempotent, as the protocol has it. */
interface DriverCalls {

    /** Makes the devices of a claim ready. */
    List<Ready> prepare(ClaimNote note) throws IOException;

    /** Undoes {@link #prepare}, also where that failed. */
    void unprepare(ClaimNote note) throws IOException;
}
