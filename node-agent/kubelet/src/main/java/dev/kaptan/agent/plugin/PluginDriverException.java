package dev.kaptan.agent.plugin;

import dev.kaptan.agent.handler.GrpcErrorFormatter;

import io.grpc.Status;

import java.io.IOException;

/**
 * Thrown when a driver returns an error or does not respond. The message is shown to the Pod's
 * owner.
 */
public final class PluginDriverException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    private PluginDriverException(Status.Code code, String message) {
        super(message);
        this.code = code;
    }

    public static PluginDriverException of(Status status) {
        return new PluginDriverException(status.getCode(), GrpcErrorFormatter.format(status));
    }

    /** Creates an exception for an error that did not come from a driver. */
    public static PluginDriverException of(String message) {
        return new PluginDriverException(Status.Code.UNKNOWN, message);
    }

    public boolean is(Status.Code other) {
        return code == other;
    }
}
