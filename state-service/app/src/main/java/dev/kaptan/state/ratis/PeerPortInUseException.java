package dev.kaptan.state.ratis;

import java.io.IOException;
import java.net.InetSocketAddress;

/** Thrown when the peer port cannot be bound. */
public final class PeerPortInUseException extends IOException {

    private static final long serialVersionUID = 1L;

    PeerPortInUseException(InetSocketAddress listen, IOException cause) {
        super("cannot listen on " + listen + ": " + cause.getMessage(), cause);
    }
}
