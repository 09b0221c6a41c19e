package dev.kaptan.service.http;

import jdk.net.ExtendedSocketOptions;

import java.io.IOException;
import java.net.Socket;

/** Has the kernel close an idle TCP connection whose peer has been silent for 40 seconds. */
public final class KeepAliveProbes {

    public static final int FIRST_PROBE_SECONDS = 20;
    public static final int PROBE_INTERVAL_SECONDS = 10;
    public static final int PROBES = 2;

    private KeepAliveProbes() {}

    /** Enables the probes. Without these options, the first would be sent after two hours. */
    public static void enable(Socket socket) throws IOException {
        socket.setKeepAlive(true);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, FIRST_PROBE_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, PROBE_INTERVAL_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
    }
}
