package dev.kaptan.service.httpclient;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import javax.net.ssl.SSLContext;

/**
 * Selects the proxy for servers outside the cluster from {@code HTTPS_PROXY}, {@code HTTP_PROXY}
 * and {@code NO_PROXY}, in upper or lower case. Service names and private addresses, such as Pod
 * IPs, always bypass the proxy.
 */
public final class EnvironmentProxySelector extends ProxySelector {

    private static final Logger log = LoggerFactory.getLogger(EnvironmentProxySelector.class);

    private static final String ALWAYS_DIRECT =
            "svc,cluster.local,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,"
                    + "169.254.0.0/16,fc00::/7,fe80::/10,";

    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    private static final ProxyConfig DIRECT = new ProxyConfig(Proxy.NO_PROXY, null);

    /** A selector that never uses a proxy, for servers inside the cluster. */
    public static final EnvironmentProxySelector NONE = new EnvironmentProxySelector(Map.of());

    /** The proxies configured in this process's environment. */
    public static final EnvironmentProxySelector FROM_PROCESS_ENV =
            new EnvironmentProxySelector(System.getenv());

    /**
     * A proxy and its credentials.
     *
     * @param credentials the Proxy-Authorization header value, or null
     */
    private record ProxyConfig(Proxy proxy, @Nullable String credentials) {}

    private final ProxyConfig http;
    private final ProxyConfig https;
    private final NoProxyList exceptions;

    /**
     * @param environment the environment variables to read
     */
    public EnvironmentProxySelector(Map<String, String> environment) {
        this.http = parseProxy(environment, "HTTP_PROXY");
        this.https = parseProxy(environment, "HTTPS_PROXY");
        this.exceptions = new NoProxyList(ALWAYS_DIRECT + value(environment, "NO_PROXY"));
    }

    private static String value(Map<String, String> environment, String name) {
        String upperCase = environment.getOrDefault(name, "");
        return upperCase.isEmpty()
                ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "")
                : upperCase;
    }

    private static ProxyConfig parseProxy(Map<String, String> environment, String name) {
        String value = value(environment, name).strip();
        if (value.isEmpty()) {
            return DIRECT;
        }
        try {
            var uri = URI.create(value.contains(":/") ? value : "http://" + value);
            if ("http".equals(uri.getScheme()) && uri.getHost() != null) {
                int port = uri.getPort() < 0 ? HTTP : uri.getPort();
                var address = InetSocketAddress.createUnresolved(uri.getHost(), port);
                return new ProxyConfig(
                        new Proxy(Proxy.Type.HTTP, address), basicAuthHeader(uri.getRawUserInfo()));
            }
        } catch (IllegalArgumentException unreadable) {
            // Do not log the exception: it repeats the proxy URL, which may contain a password.
        }
        log.warn("{} is ignored: it must have the form http://HOST:PORT", name);
        return DIRECT;
    }

    private static @Nullable String basicAuthHeader(@Nullable String user) {
        if (user == null) {
            return null;
        }
        // Keeps plus signs, which URLDecoder would turn into spaces.
        String text = URLDecoder.decode(user.replace("+", "%2B"), StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns a builder for a client with these proxies. Every HTTP client starts here, so that
     * none falls back to the JVM's proxy or trust.
     */
    public HttpClient.Builder client(SSLContext tls) {
        return HttpClient.newBuilder().proxy(this).sslContext(tls);
    }

    /** Returns a request builder that includes the proxy credentials for the URI, if any. */
    public HttpRequest.Builder request(URI uri) {
        var request = HttpRequest.newBuilder(uri);
        credentials(uri).forEach(request::header);
        return request;
    }

    /** Returns the proxy authentication headers for the URI. */
    public Map<String, String> credentials(URI uri) {
        String credentials = proxyFor(uri).credentials();
        return credentials == null ? Map.of() : Map.of("Proxy-Authorization", credentials);
    }

    private ProxyConfig proxyFor(URI uri) {
        boolean secure = "https".equals(uri.getScheme());
        int port = uri.getPort() >= 0 ? uri.getPort() : secure ? HTTPS : HTTP;
        return uri.getHost() == null || exceptions.bypassesProxy(uri.getHost(), port)
                ? DIRECT
                : secure ? https : http;
    }

    @Override
    public List<Proxy> select(URI uri) {
        return List.of(proxyFor(uri).proxy());
    }

    /** Does nothing, because there is no other proxy to fall back to. */
    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
}
