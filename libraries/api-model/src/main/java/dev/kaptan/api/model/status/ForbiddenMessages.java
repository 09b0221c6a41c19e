package dev.kaptan.api.model.status;

/** The words of authorization refusals, which repeat what a stranger sent. */
final class ForbiddenMessages {

    private ForbiddenMessages() {}

    static String ofResource(String user, ApiException.DeniedAccess access) {
        return sanitized("User " + quoted(user) + " " + access.sentence());
    }

    static String ofPath(String user, String verb, String path) {
        return sanitized("User %s cannot %s path %s".formatted(quoted(user), verb, quoted(path)));
    }

    /** Browsers must not take the message for HTML. */
    private static String sanitized(String message) {
        return message.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    /** As Go's {@code %q} prints a string. */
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
