package dev.kaptan.cli.startup;

import org.jspecify.annotations.Nullable;

/** The cluster could not start; the message is one line that says why and what to do. */
public final class StartupException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public StartupException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Says which service failed, in the words of the innermost cause. Where others have only put
     * the name of a file before these, it says that, too.
     */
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
