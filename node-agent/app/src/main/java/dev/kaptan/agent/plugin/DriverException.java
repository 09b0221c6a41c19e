package dev.kaptan.agent.plugin;

import dev.kaptan.agent.handler.GrpcErrorFormatter;

import io.grpc.Status;

import java.io.IOException;

/** A driver refused something, or did not answer. The message is for the owner of the Pod. */
public final class DriverException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    private DriverException(Status.Code code, String message) {
        super(message);
        this.code = code;
    }

    public static DriverException of(Status status) {
        return new DriverException(status.getCode(), GrpcErrorFormatter.text(status));
    }

    /** What stands in the way without having been said by a driver. */
    public static DriverException of(String message) {
        return new DriverException(Status.Code.UNKNOWN, message);
    }

    public boolean is(Status.Code other) {
        return code == other;
    }
}
