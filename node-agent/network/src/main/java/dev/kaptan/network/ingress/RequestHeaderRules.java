package dev.kaptan.network.ingress;

import dev.kaptan.network.http.IncomingRequest;

import io.netty.handler.codec.http.HttpHeaders;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The request headers that ingress-nginx sets or removes for an Ingress. A backend may trust them,
 * so what the client sent never stays in their place.
 *
 * @param plainNamesOnly whether to drop headers with other characters than letters, digits and
 *     hyphens in their names, as nginx does
 */
record RequestHeaderRules(List<Header> headers, boolean plainNamesOnly) {

    static final RequestHeaderRules NONE = new RequestHeaderRules(List.of(), false);

    private static final String DIRECTIVE = "proxy_set_header";
    private static final String SNIPPET = "configuration-snippet";
    private static final Pattern NAME = Pattern.compile("[\\w-]+");

    /** The usual lines for WebSockets, which the proxy needs no configuration for. */
    private static final Pattern UPGRADE_HEADER =
            Pattern.compile("(?i)upgrade: (?:\\$http_upgrade|websocket)|connection: .*");

    private static final Pattern FRAMING_HEADER =
            Pattern.compile(
                    "(?i)content-length|transfer-encoding|te|upgrade|expect|keep-alive|proxy-(?:connection|auth.*)");

    /**
     * @param value empty to remove the header
     */
    record Header(String name, NginxTemplate value) {
        Header {
            if (!NAME.matcher(name).matches()
                    || FRAMING_HEADER.matcher(name).matches()
                    || (value.text().isBlank() && name.equalsIgnoreCase("Host"))) {
                throw new IllegalArgumentException(
                        "the header " + name + " cannot be set to that value");
            }
        }

        Header(String name, String value) {
            this(name, new NginxTemplate(value));
        }
    }

    RequestHeaderRules {
        headers = List.copyOf(headers);
    }

    /**
     * Reads the annotations that set request headers. One that cannot be applied refuses the
     * Ingress.
     *
     * @param basicAuth whether the proxy checks a password, which the backend then does not get
     */
    static RequestHeaderRules of(
            NginxAnnotations annotations, boolean basicAuth, boolean nginxClass) {
        var headers = new ArrayList<Header>();
        if (basicAuth) {
            headers.add(new Header("Authorization", ""));
        }
        headers.addAll(header(annotations, "upstream-vhost", "Host"));
        try {
            headers.addAll(fromSnippet(annotations));
        } catch (IllegalArgumentException e) {
            annotations.refuse(
                    IngressProblems.UNSUPPORTED_ANNOTATION,
                    "%s%s cannot be applied: %s"
                            .formatted(NginxAnnotations.PREFIX, SNIPPET, e.getMessage()));
        }
        return new RequestHeaderRules(headers, nginxClass);
    }

    /** Reads {@code x-forwarded-prefix}, which ingress-nginx applies only with a rewrite. */
    static RequestHeaderRules forwardedPrefix(NginxAnnotations annotations, boolean rewrites) {
        var headers = header(annotations, "x-forwarded-prefix", "X-Forwarded-Prefix");
        if (!headers.isEmpty() && !rewrites) {
            annotations.warn(
                    IngressProblems.BAD_ANNOTATION,
                    NginxAnnotations.PREFIX
                            + "x-forwarded-prefix is ignored: it needs rewrite-target");
        }
        return new RequestHeaderRules(headers, false);
    }

    private static List<Header> header(
            NginxAnnotations annotations, String annotation, String name) {
        var header = annotations.essentialUnlessEmpty(annotation, value -> new Header(name, value));
        return header == null ? List.of() : List.of(header);
    }

    /** Leaves the snippet unread if it has other directives, so that they are reported. */
    private static List<Header> fromSnippet(NginxAnnotations annotations) {
        var directives =
                NginxSnippet.directives(
                        annotations.unread().getOrDefault(NginxAnnotations.PREFIX + SNIPPET, ""));
        if (directives == null) {
            return List.of();
        }
        if (directives.stream().allMatch(RequestHeaderRules::setsHeader)) {
            annotations.take(SNIPPET);
        }
        return directives.stream()
                .filter(words -> setsHeader(words) && !setsUpgradeHeader(words))
                .map(words -> new Header(words.get(1), words.get(2)))
                .toList();
    }

    /**
     * Parses a snippet that may only set headers.
     *
     * @throws IllegalArgumentException if it does anything else
     */
    static List<Header> parse(String snippet) {
        var directives = NginxSnippet.directives(snippet);
        if (directives == null || !directives.stream().allMatch(RequestHeaderRules::setsHeader)) {
            throw new IllegalArgumentException("only " + DIRECTIVE + " is supported");
        }
        return directives.stream().map(words -> new Header(words.get(1), words.get(2))).toList();
    }

    /** Returns whether the proxy does what a directive in the given annotation asks for. */
    static boolean applies(String annotation, List<String> directive) {
        return annotation.equals(NginxAnnotations.PREFIX + SNIPPET)
                ? setsHeader(directive)
                : setsUpgradeHeader(directive);
    }

    private static boolean setsHeader(List<String> words) {
        return words.size() == 3 && words.getFirst().equals(DIRECTIVE);
    }

    private static boolean setsUpgradeHeader(List<String> words) {
        return setsHeader(words)
                && UPGRADE_HEADER.matcher(words.get(1) + ": " + words.get(2)).matches();
    }

    /** Returns the change to the headers that go to the Pod. */
    Consumer<HttpHeaders> changes(NginxVariables variables) {
        // Computed now, because the request's headers become the outgoing ones.
        var values = headers.stream().map(each -> each.value().expand(variables)).toList();
        return outgoing -> apply(variables.request(), values, outgoing);
    }

    /** Returns a change that removes these headers instead. */
    Consumer<HttpHeaders> removals(IncomingRequest request) {
        return outgoing -> apply(request, Collections.nCopies(headers.size(), ""), outgoing);
    }

    private void apply(IncomingRequest request, List<String> values, HttpHeaders outgoing) {
        if (plainNamesOnly || !headers.isEmpty()) {
            for (var name : List.copyOf(outgoing.names())) {
                if (!isPlain(name) && (plainNamesOnly || imitatesRule(name))) {
                    outgoing.remove(name);
                }
            }
        }
        outgoing.set("X-Forwarded-Scheme", NginxVariables.scheme(request))
                .set("X-Scheme", NginxVariables.scheme(request));
        for (int i = 0; i < headers.size(); i++) {
            outgoing.remove(headers.get(i).name());
            if (!values.get(i).isEmpty()) {
                outgoing.add(headers.get(i).name(), values.get(i));
            }
        }
    }

    private static boolean isPlain(String name) {
        return name.chars().allMatch(c -> c == '-' || Character.isLetterOrDigit(c));
    }

    /** CGI-style servers do not tell a hyphen from other punctuation. */
    private boolean imitatesRule(String name) {
        var hyphenated = name.replaceAll("[^A-Za-z0-9]", "-");
        return headers.stream()
                .anyMatch(each -> each.name().replace('_', '-').equalsIgnoreCase(hyphenated));
    }
}
