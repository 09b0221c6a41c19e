package dev.kaptan.network.ingress;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reports the nginx annotations that the proxy does not implement, and refuses the requests of an
 * Ingress if one of them may restrict access.
 */
final class UnsupportedAnnotations {

    /** The prefixes of ingress-nginx, of its early releases, and of F5's controller for nginx. */
    private static final List<String> FAMILIES =
            List.of(NginxAnnotations.PREFIX, "ingress.kubernetes.io/", "nginx.org/", "nginx.com/");

    private static final Pattern RESTRICTING =
            Pattern.compile(
                    "auth-.*|basic-auth-secret|jwt-key|policies|.*-source-range|proxy-set-headers");

    /** The annotations that ingress-nginx applies to all Ingresses of a host. */
    private static final Pattern HOST_WIDE = Pattern.compile("auth-tls-.*|server-snippets?");

    /** The nginx directives that neither refuse a request nor change its headers. */
    private static final Pattern HARMLESS_DIRECTIVE =
            Pattern.compile(
                    "(?:add_header|more_set_headers|more_clear_headers|proxy_hide_header"
                            + "|expires|gzip\\w*|\\w+_timeout|\\w*buffer\\w*|proxy_http_version)");

    private UnsupportedAnnotations() {}

    /** Reports the unread annotations. Returns whether one restricts access to whole hosts. */
    static boolean report(NginxAnnotations annotations) {
        boolean hostWide = false;
        for (var entry : annotations.unread().entrySet()) {
            var key = entry.getKey();
            if (FAMILIES.stream().noneMatch(key::startsWith)) {
                continue;
            }
            var name = key.substring(key.indexOf('/') + 1);
            if (restricts(key, name, entry.getValue().strip(), annotations.unread())) {
                annotations.refuse(
                        IngressProblems.UNSUPPORTED_ANNOTATION,
                        key + " is not supported and may restrict access");
                hostWide |= HOST_WIDE.matcher(name).matches();
            } else {
                annotations.warn(
                        IngressProblems.UNSUPPORTED_ANNOTATION,
                        key
                                + (name.contains("snippet")
                                        ? " has directives that are not supported and have no"
                                                + " effect"
                                        : " is not supported and has no effect"));
            }
        }
        return hostWide;
    }

    private static boolean restricts(
            String key, String name, String value, Map<String, String> all) {
        if (name.startsWith("auth-tls-")) {
            return !"off".equals(all.get(NginxAnnotations.PREFIX + "auth-tls-verify-client"));
        }
        if (name.contains("snippet")) {
            var directives = NginxSnippet.directives(value);
            return directives == null
                    || !directives.stream()
                            .allMatch(words ->
                                    HARMLESS_DIRECTIVE.matcher(words.getFirst()).matches()
                                            || RequestHeaderRules.applies(key, words));
        }
        return name.equals("proxy-ssl-verify")
                ? !value.equals("off")
                : !value.isEmpty()
                        && RESTRICTING.matcher(name).matches()
                        && !ExternalAuth.TUNING.matcher(name).matches();
    }
}
