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
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The proxies of a company for servers outside of the cluster, as the variables {@code
 * HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY} name them, in capitals or small letters.
 * Names of Services and addresses of private networks, such as those of Pods, are always reached
 * directly.
 */
public final class ProxyEnvironment extends ProxySelector {

    private static final Logger log = LoggerFactory.getLogger(ProxyEnvironment.class);

    private static final String ALWAYS_DIRECT =
            "svc,cluster.local,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,"
                    + "169.254.0.0/16,fc00::/7,fe80::/10,";

    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    private static final ProxyConfig DIRECT = new ProxyConfig(Proxy.NO_PROXY, null);

    /** For servers inside of the cluster. */
    public static final ProxyEnvironment NONE = new ProxyEnvironment(Map.of());

    /** Those that this process was started with. */
    public static final ProxyEnvironment OF_PROCESS = new ProxyEnvironment(System.getenv());

    /**
     * @param credentials header of requests to it; null for none
     */
    private record ProxyConfig(Proxy proxy, @Nullable String credentials) {}

    private final ProxyConfig http;
    private final ProxyConfig https;
    private final NoProxyList exceptions;

    /**
     * @param environment of a process
     */
    public ProxyEnvironment(Map<String, String> environment) {
        this.http = known(environment, "HTTP_PROXY");
        this.https = known(environment, "HTTPS_PROXY");
        this.exceptions = new NoProxyList(ALWAYS_DIRECT + value(environment, "NO_PROXY"));
    }

    private static String value(Map<String, String> environment, String name) {
        String capitals = environment.getOrDefault(name, "");
        return capitals.isEmpty()
                ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "")
                : capitals;
    }

    private static ProxyConfig known(Map<String, String> environment, String name) {
        String value = value(environment, name).strip();
        if (value.isEmpty()) {
            return DIRECT;
        }
        try {
            var uri = URI.create(value.contains(":/") ? value : "http://" + value);
            if ("http".equals(uri.getScheme()) && uri.getHost() != null) {
                int port = uri.getPort() < 0 ? HTTP : uri.getPort();
                var address = InetSocketAddress.createUnresolved(uri.getHost(), port);
                return new ProxyConfig(new Proxy(Proxy.Type.HTTP, address), basic(uri.getRawUserInfo()));
            }
        } catch (IllegalArgumentException unreadable) {
            // said below, without the value: it may have a password
        }
        log.warn("{} is ignored: it must have the form http://HOST:PORT", name);
        return DIRECT;
    }

    private static @Nullable String basic(@Nullable String user) {
        if (user == null) {
            return null;
        }
        // a plus is a plus here, unlike in forms
        String text = URLDecoder.decode(user.replace("+", "%2B"), StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A request that signs in at the proxy on its way, if there is one that asks for it. */
    public HttpRequest.Builder request(URI uri) {
        var request = HttpRequest.newBuilder(uri);
        credentials(uri).forEach(request::header);
        return request;
    }

    /** Headers by which a request signs in at the proxy on its way. */
    public Map<String, String> credentials(URI uri) {
        String credentials = of(uri).credentials();
        return credentials == null ? Map.of() : Map.of("Proxy-Authorization", credentials);
    }

    /** Whether there is a proxy on the way. */
    public boolean lead(URI uri) {
        return of(uri).proxy() != Proxy.NO_PROXY;
    }

    private ProxyConfig of(URI uri) {
        boolean secure = "https".equals(uri.getScheme());
        int port = uri.getPort() >= 0 ? uri.getPort() : secure ? HTTPS : HTTP;
        return uri.getHost() == null || exceptions.include(uri.getHost(), port)
                ? DIRECT
                : secure ? https : http;
    }

    @Override
    public List<Proxy> select(URI uri) {
        return List.of(of(uri).proxy());
    }

    /** The next request tries the same proxy: there is no other one. */
    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
}
