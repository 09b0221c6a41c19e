package dev.kaptan.agent.remotecommand;

import java.util.Arrays;
import java.util.List;

/** The exec and attach protocols over SPDY/3.1, newest first. */
public enum SpdyExecProtocol {
    V4("v4.channel.k8s.io", true, true),
    V3("v3.channel.k8s.io", true, false),
    V2("v2.channel.k8s.io", false, false),
    V1("channel.k8s.io", false, false);

    private final String wire;
    private final boolean resizes;
    private final boolean status;

    SpdyExecProtocol(String wire, boolean resizes, boolean status) {
        this.wire = wire;
        this.resizes = resizes;
        this.status = status;
    }

    public static List<String> names() {
        return Arrays.stream(values()).map(protocol -> protocol.wire).toList();
    }

    /**
     * Returns the protocol with the given name.
     *
     * @throws IllegalArgumentException if there is no such protocol
     */
    public static SpdyExecProtocol of(String name) {
        return Arrays.stream(values())
                .filter(protocol -> protocol.wire.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown protocol " + name));
    }

    /** Returns whether clients open a stream for terminal resizes. */
    boolean resizes() {
        return resizes;
    }

    /** Returns whether the error stream carries a Status rather than a plain error message. */
    boolean sendsStatus() {
        return status;
    }
}
