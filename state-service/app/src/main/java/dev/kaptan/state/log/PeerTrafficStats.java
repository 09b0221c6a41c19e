package dev.kaptan.state.log;

/** Traffic and round-trip statistics between this member and its peers. */
public interface PeerTrafficStats {

    /** The statistics of a log without peers. */
    PeerTrafficStats NONE =
            new PeerTrafficStats() {
                @Override
                public long receivedBytes() {
                    return 0;
                }

                @Override
                public long sentBytes() {
                    return 0;
                }

                @Override
                public void onProbe(ProbeListener listener) {}
            };

    /** Returns the message bytes received from peers since this member started. */
    long receivedBytes();

    /** Returns the message bytes sent to peers since this member started. */
    long sentBytes();

    /** Registers a listener for the probes that are sent to each peer every few seconds. */
    void onProbe(ProbeListener listener);

    /** Receives probe results. Must return quickly. */
    interface ProbeListener {
        void onSuccess(long member, long nanos);

        void onFailure(long member);
    }
}
