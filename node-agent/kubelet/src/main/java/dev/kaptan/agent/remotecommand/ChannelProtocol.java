package dev.kaptan.agent.remotecommand;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The WebSocket subprotocols for exec and attach, newest first. */
public enum ChannelProtocol {
    V5("v5.channel.k8s.io", false, true),
    V4("v4.channel.k8s.io", false, true),
    V4_BASE64("v4.base64.channel.k8s.io", true, true),
    PLAIN("channel.k8s.io", false, false),
    PLAIN_BASE64("base64.channel.k8s.io", true, false);

    private final String wire;
    private final boolean base64;
    private final boolean status;

    ChannelProtocol(String wire, boolean base64, boolean status) {
        this.wire = wire;
        this.base64 = base64;
        this.status = status;
    }

    public static String[] names() {
        return Arrays.stream(values()).map(protocol -> protocol.wire).toArray(String[]::new);
    }

    /** Chooses the first offer that is served. As upstream, prefers v5 wherever it stands. */
    public static Optional<String> choose(List<String> offered, List<String> served) {
        return offered.stream()
                .filter(served::contains)
                .min(Comparator.comparing(name -> !name.equals(V5.wire)));
    }

    /** Returns the negotiated protocol; {@link #PLAIN} for clients that offer none. */
    public static ChannelProtocol of(@Nullable String name) {
        return Arrays.stream(values())
                .filter(protocol -> protocol.wire.equals(name))
                .findFirst()
                .orElse(PLAIN);
    }

    /** Returns whether messages are text, consisting of a channel digit followed by base64 data. */
    public boolean isText() {
        return base64;
    }

    /** Returns whether the error channel carries a Status rather than a plain error message. */
    boolean sendsStatus() {
        return status;
    }
}
