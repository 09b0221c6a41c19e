package dev.kaptan.service.httpclient;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;

class EnvironmentProxySelectorTest {

    private static final String PROXY = "http://proxy.test:3128";

    private static boolean isDirect(String exceptions, String url) {
        var environment = Map.of("HTTPS_PROXY", PROXY, "HTTP_PROXY", PROXY, "NO_PROXY", exceptions);
        return new EnvironmentProxySelector(environment)
                .select(URI.create(url))
                .contains(Proxy.NO_PROXY);
    }

    private static Proxy proxy(Map<String, String> environment, String url) {
        return new EnvironmentProxySelector(environment).select(URI.create(url)).getFirst();
    }

    private static Proxy http(String host, int port) {
        return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(host, port));
    }

    @Test
    void selectsTheProxyByScheme() {
        var both = Map.of("HTTPS_PROXY", PROXY, "http_proxy", "plain.test");
        assertThat(proxy(both, "https://login.test")).isEqualTo(http("proxy.test", 3128));
        assertThat(proxy(both, "http://login.test")).isEqualTo(http("plain.test", 80));
        assertThat(proxy(Map.of("HTTP_PROXY", PROXY), "https://login.test"))
                .isEqualTo(Proxy.NO_PROXY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://localhost:1",
                "https://LOCALHOST.:1",
                "https://127.0.0.2:1",
                "https://[::1]:1",
                "https://hook.default.svc",
                "https://hook.default.svc.cluster.local:8443/x",
                "https://10.96.0.1",
                "https://10.244.3.4:8443",
                "https://192.168.1.2",
                "https://[fd00::1]"
            })
    void neverProxiesLoopbackOrClusterAddresses(String url) {
        assertThat(isDirect("", url)).isTrue();
    }

    /** Matches Go's httpproxy, whose tests contain most of these cases. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "                        | https://login.test        | false",
                "*                       | https://login.test        | true",
                "login.test              | https://login.test        | true",
                "login.test              | https://a.login.test      | true",
                "login.test              | https://alogin.test       | false",
                "LOGIN.test              | https://login.TEST        | true",
                ".login.test             | https://login.test        | false",
                ".login.test             | https://a.login.test      | true",
                "*.login.test            | https://login.test        | false",
                "*.login.test            | https://a.login.test      | true",
                "a.test, login.test , b  | https://login.test        | true",
                "login.test:443          | https://login.test        | true",
                "login.test:443          | https://login.test:8443   | false",
                "8.8.8.8                 | https://8.8.8.8           | true",
                "8.8.8.8:443             | https://8.8.8.8:8443      | false",
                "8.8.0.0/16              | https://8.8.4.4           | true",
                "8.8.0.0/17              | https://8.8.200.4         | false",
                "8.8.0.0/16              | https://login.test        | false",
                "2001:db8::/32           | https://[2001:db8:1::2]   | true",
                "[2001:db8::1]:443       | https://[2001:db8::1]     | true",
                "2001:db8::1             | https://[2001:db8::2]     | false"
            })
    void interpretsNoProxyLikeOtherPrograms(String exceptions, String url, boolean direct) {
        assertThat(isDirect(exceptions == null ? "" : exceptions, url)).isEqualTo(direct);
    }

    @Test
    void sendsProxyCredentialsWhenConfigured() {
        var proxies =
                new EnvironmentProxySelector(
                        Map.of("HTTPS_PROXY", "http://me:p%40ss+1@proxy.test:1"));
        var credentials = proxies.credentials(URI.create("https://login.test"));
        // me:p@ss+1
        assertThat(credentials).containsEntry("Proxy-Authorization", "Basic bWU6cEBzcysx");
        assertThat(proxies.credentials(URI.create("https://127.0.0.1"))).isEmpty();
        assertThat(proxies.request(URI.create("https://127.0.0.1")).build().headers().map())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"socks5://proxy.test:1", "https://proxy.test:1", "http://a b", "http:/a"})
    void ignoresInvalidProxyUrls(String value) {
        assertThat(proxy(Map.of("HTTPS_PROXY", value), "https://login.test"))
                .isEqualTo(Proxy.NO_PROXY);
    }
}
