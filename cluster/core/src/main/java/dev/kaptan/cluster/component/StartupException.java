package dev.kaptan.cluster.component;

import org.jspecify.annotations.Nullable;

/** Thrown when the cluster fails to start. The message is one line with the cause and the fix. */
public final class StartupException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public StartupException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Creates an exception that names the failed service and gives the root cause's message. */
    public static StartupException of(String service, @Nullable Throwable cause) {
        return new StartupException(service + " did not start: " + reason(cause), cause);
    }

    private static String reason(@Nullable Throwable cause) {
        if (cause == null) {
            return "unknown reason";
        }
        var inner = cause.getCause();
        var message = cause.getMessage();
        if (inner == null) {
            return message == null
                    ? cause.getClass().getSimpleName()
                    : message.lines().findFirst().orElse("");
        }
        var reason = reason(inner);
        return cause instanceof IllegalArgumentException
                        && message != null
                        && message.endsWith(": " + reason)
                ? message
                : reason;
    }
}
