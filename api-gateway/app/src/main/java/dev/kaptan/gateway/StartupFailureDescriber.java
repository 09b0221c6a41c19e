package dev.kaptan.gateway;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;

/** Describes in one line why startup failed and how to fix it. */
final class StartupFailureDescriber {

    private StartupFailureDescriber() {}

    static String describe(Throwable failure) {
        var ours = cause(failure, IllegalArgumentException.class);
        var message = String.valueOf((ours == null ? root(failure) : ours).getMessage());
        return boundProperty(failure, message) + message.lines().findFirst().orElse("");
    }

    private static Throwable root(Throwable failure) {
        return failure.getCause() == null ? failure : root(failure.getCause());
    }

    private static <T extends Throwable> @Nullable T cause(Throwable failure, Class<T> type) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
        }
        return null;
    }

    /** Returns the unbindable property's name as a prefix, unless the message has it. */
    private static String boundProperty(Throwable failure, String message) {
        var bind = cause(failure, BindException.class);
        return bind == null || message.startsWith("kaptan.") ? "" : bind.getName() + ": ";
    }
}
