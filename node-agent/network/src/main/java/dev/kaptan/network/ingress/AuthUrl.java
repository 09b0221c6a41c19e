package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.BackendProtocol;
import dev.kaptan.network.http.BackendTls;
import dev.kaptan.network.http.ForwardOptions;
import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.ingress.IngressClasses;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The value of {@code auth-url}. The proxy runs on the host, so it finds the server itself instead
 * of asking DNS.
 *
 * @param host may be a variable for the request's host
 * @param target the path and the query
 * @param backend a Service or an external server, or null if Ingresses serve the host
 */
record AuthUrl(
        NginxTemplate host,
        NginxTemplate target,
        @Nullable ServiceBackend backend,
        ForwardOptions options) {
    private static final Pattern URL =
            Pattern.compile(
                    "(https?|\\$scheme)://(\\$(?:best_http_|http_)?host|[-A-Za-z0-9.]+)(?::([0-9]{1,5}))?((?:[/?]|\\$request_uri)\\S*)?");
    private static final Pattern SERVICE = Pattern.compile("([^.]+)\\.([^.]+)(\\.svc(?:\\..*)?)?");

    /** The one variable that is known early enough to select a Service. */
    private static final Pattern NAMESPACE = Pattern.compile("\\$(?:namespace\\b|\\{namespace})");

    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final int MAX_PORT = 65_535;

    /**
     * @throws IllegalArgumentException if the URL is invalid or not allowed for the Ingress
     */
    static AuthUrl parse(String text, Ingress ingress, IngressHostOwnership owners) {
        var url =
                URL.matcher(
                        NAMESPACE.matcher(text).replaceAll(ingress.getMetadata().getNamespace()));
        if (!url.matches()) {
            throw new IllegalArgumentException(
                    "it must be an http or https URL whose host is a name or $host");
        }
        boolean tls = url.group(1).equals("https");
        var name = url.group(2).toLowerCase(Locale.ROOT);
        int port = url.group(3) == null ? tls ? HTTPS : HTTP : Integer.parseInt(url.group(3));
        var host = new NginxTemplate(name);
        var rest = requireNonNullElse(url.group(4), "");
        var target = new NginxTemplate(rest.isEmpty() || rest.startsWith("?") ? "/" + rest : rest);
        if ((port == HTTP || port == HTTPS) && isIngressHost(name, ingress, owners)) {
            return new AuthUrl(host, target, null, ForwardOptions.DEFAULTS);
        }
        if (name.startsWith("$") || url.group(1).startsWith("$") || port == 0 || port > MAX_PORT) {
            throw new IllegalArgumentException(
                    "its port is invalid, or it has a variable and does not lead to an Ingress");
        }
        var options =
                ForwardOptions.DEFAULTS.withProtocol(
                        tls ? BackendProtocol.HTTPS : BackendProtocol.HTTP);
        var service = SERVICE.matcher(name);
        if (!service.matches() || (tls && service.group(3) == null)) {
            return new AuthUrl(
                    host,
                    target,
                    ServiceBackend.external(name, port),
                    options.withTls(tls ? new BackendTls(name, List.of(), List.of()) : null));
        }
        if (!IngressClasses.isNginx(ingress)
                && !service.group(2).equals(ingress.getMetadata().getNamespace())) {
            throw new IllegalArgumentException(
                    "only the class nginx may use a Service of another namespace");
        }
        return new AuthUrl(
                host,
                target,
                new ServiceBackend(new ObjectKey(service.group(2), service.group(1)), null, port)
                        .onBehalfOf(ingress.getMetadata().getNamespace()),
                options);
    }

    /** Any namespace could claim the name of an external server, and then grant all requests. */
    private static boolean isIngressHost(
            String name, Ingress ingress, IngressHostOwnership owners) {
        return name.startsWith("$")
                || (owners.namespaces().containsKey(name)
                        && (owners.namespacesOf(name).contains(ingress.getMetadata().getNamespace())
                                || name.endsWith(".localhost")));
    }

    /** Returns the request for this URL as a router sees it. */
    IncomingRequest requestFor(NginxVariables variables, String method) {
        var original = variables.request();
        var parts =
                target.expand(variables, (_, value) -> NginxUri.encodeTarget(value))
                        .split("\\?", 2);
        return new IncomingRequest(
                method,
                host.text().startsWith("$") ? original.host() : host.text(),
                parts[0],
                parts.length > 1 ? parts[1] : null,
                original.headers(),
                original.secure(),
                original.client());
    }
}
