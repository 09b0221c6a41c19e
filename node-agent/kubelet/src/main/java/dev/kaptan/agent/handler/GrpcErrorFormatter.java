package dev.kaptan.agent.handler;

import io.grpc.Status;

import java.util.Locale;

/** Formats gRPC errors the way upstream's Go components do. */
public final class GrpcErrorFormatter {

    private GrpcErrorFormatter() {}

    /** Formats a status, for example {@code rpc error: code = NotFound desc = no such volume}. */
    public static String format(Status status) {
        return "rpc error: code = %s desc = %s".formatted(codeName(status), description(status));
    }

    /** Returns Go's name for the status code, for example {@code NotFound}. */
    static String codeName(Status status) {
        var name = new StringBuilder();
        for (var word : status.getCode().name().split("_")) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return name.toString();
    }

    /** Returns the error text. Prefers the cause's message, which explains a connection failure. */
    private static String description(Status status) {
        var cause = status.getCause();
        return cause == null || cause.getMessage() == null
                ? String.valueOf(status.getDescription())
                : cause.getMessage();
    }
}
