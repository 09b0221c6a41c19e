package dev.kaptan.network.ingress;

import org.jspecify.annotations.Nullable;

import java.util.stream.Stream;

/**
 * The value of {@code rewrite-target}, which works as the replacement of nginx's {@code rewrite}.
 *
 * @param query what follows the first question mark, or null
 */
record RewriteTarget(String template, NginxTemplate path, @Nullable NginxTemplate query) {

    static RewriteTarget parse(String template) {
        if (template.contains(" ") || template.contains("#")) {
            throw new IllegalArgumentException("it has characters that a URL cannot contain");
        }
        var parts = template.replaceFirst("\\?$", "").split("\\?", 2);
        return new RewriteTarget(
                template,
                new NginxTemplate(parts[0]),
                parts.length > 1 ? new NginxTemplate(parts[1]) : null);
    }

    /** Returns whether the target is a URL, to which the client is redirected. */
    boolean isRedirect() {
        return Stream.of("http://", "https://", "$scheme").anyMatch(template::startsWith);
    }

    /**
     * Returns the new target. The client's query follows that of the template, unless the template
     * ends with a question mark.
     */
    String apply(NginxVariables variables) {
        var request = variables.request();
        var newPath = path.expand(variables, this::inPath);
        var target =
                new StringBuilder(isRedirect() || newPath.startsWith("/") ? "" : "/")
                        .append(newPath);
        if (query != null) {
            // nginx escapes groups only if the client's path had an escape or a plus sign.
            boolean escapes = request.path().contains("%") || request.path().contains("+");
            var newQuery =
                    query.expand(
                            variables,
                            (name, value) ->
                                    escapes && NginxVariables.isGroup(name)
                                            ? NginxUri.encodeQueryValue(value)
                                            : NginxUri.encodeTarget(value));
            target.append('?').append(newQuery);
        }
        if (!template.endsWith("?") && request.query() != null && !request.query().isEmpty()) {
            target.append(query == null ? '?' : '&').append(request.query());
        }
        return target.toString();
    }

    /** nginx rewrites the decoded path, so a question mark in a variable starts no query. */
    private String inPath(String name, String value) {
        return isRedirect() && !NginxVariables.isGroup(name)
                ? NginxUri.encodeTarget(value)
                : NginxUri.encodePath(value);
    }
}
