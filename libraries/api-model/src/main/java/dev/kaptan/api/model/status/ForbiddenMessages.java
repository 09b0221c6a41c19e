package dev.kaptan.api.model.status;

/** Builds the messages for authorization failures, escaping the client input that they contain. */
final class ForbiddenMessages {

    private ForbiddenMessages() {}

    static String ofResource(String user, ApiException.DeniedAccess access) {
        return sanitized("User " + quoted(user) + " " + access.describe());
    }

    static String ofPath(String user, String verb, String path) {
        return sanitized("User %s cannot %s path %s".formatted(quoted(user), verb, quoted(path)));
    }

    /** Escapes the message so that browsers do not interpret it as HTML. */
    private static String sanitized(String message) {
        return message.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /** Quotes a string like Go's {@code %q}. */
    private static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            switch (c) {
                case '"', '\\' -> quoted.append('\\').append(c);
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                default -> {
                    if (Character.isISOControl(c)) {
                        quoted.append("\\x%02x".formatted((int) c));
                    } else {
                        quoted.append(c);
                    }
                }
            }
        }
        return quoted.append('"').toString();
    }
}
