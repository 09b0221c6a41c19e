package dev.kaptan.agent.device;

import dev.kaptan.agent.device.ClaimInfo.PreparedDevice;

import java.io.IOException;
import java.util.List;

/** The calls to a DRA driver. The protocol requires them to be idempotent. */
interface DraPluginClient {

    /** Prepares the devices of a ResourceClaim. */
    List<PreparedDevice> prepare(ClaimInfo info) throws IOException;

    /** Unprepares the devices of a ResourceClaim. Also called after a failed {@link #prepare}. */
    void unprepare(ClaimInfo info) throws IOException;
}
