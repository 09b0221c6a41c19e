package dev.kaptan.network.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.network.http.IncomingRequest;

import java.net.URLEncoder;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text with nginx variables, which stand for parts of a request. */
record NginxTemplate(String text) {
    private static final Pattern PRINTABLE = Pattern.compile("[ -~]*");
    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w*)");

    /** Limits how much longer than the request the result can be. */
    private static final int MAX_VARIABLES = 16;

    NginxTemplate {
        if (!PRINTABLE.matcher(text).matches()) {
            throw new IllegalArgumentException("it must be printable ASCII");
        }
        var used = VARIABLE.matcher(text).results().map(each -> each.group(1)).toList();
        used.forEach(NginxTemplate::variable);
        if (used.size() > MAX_VARIABLES) {
            throw new IllegalArgumentException("it has too many variables");
        }
    }

    private static Function<IncomingRequest, String> variable(String name) {
        return switch (name) {
            case "host" -> IncomingRequest::host;
            case "http_host", "best_http_host" -> request -> request.headers().get("Host", "");
            case "scheme", "pass_access_scheme" -> NginxTemplate::scheme;
            case "request_method" -> IncomingRequest::method;
            case "request_uri" -> IncomingRequest::target;
            case "escaped_request_uri" -> request -> URLEncoder.encode(request.target(), UTF_8);
            case "remote_addr", "proxy_add_x_forwarded_for" ->
                    request -> request.client().getHostAddress();
            default ->
                    throw new IllegalArgumentException(
                            "the variable $" + name + " is not supported");
        };
    }

    static String scheme(IncomingRequest request) {
        return request.secure() ? "https" : "http";
    }

    String expand(IncomingRequest request) {
        return VARIABLE.matcher(text)
                .replaceAll(
                        each -> Matcher.quoteReplacement(variable(each.group(1)).apply(request)))
                .strip();
    }
}
