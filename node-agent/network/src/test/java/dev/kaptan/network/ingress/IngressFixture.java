package dev.kaptan.network.ingress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.network.http.BackendEndpoint;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.eclipse.jetty.client.ContentResponse;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.http.HttpCookieStore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A proxy for a test's Ingresses. Each Service but {@code none} has two Pods, which respond with
 * the Service's name, their number and the target. They take their status from the header {@code
 * Status-SERVICE}.
 */
final class IngressFixture implements AutoCloseable {
    final List<Ingress> ingresses = new ArrayList<>();
    final List<String> events = new ArrayList<>();

    /** The headers of the last request that each Service received. */
    final Map<String, Headers> received = new ConcurrentHashMap<>();

    /** The namespaces that NetworkPolicies do not admit. */
    final Set<String> blocked = ConcurrentHashMap.newKeySet();

    final AtomicLong nanoTime = new AtomicLong();

    /** The random number, and the Pod that gets a request unless another is preferred. */
    volatile int chance;

    volatile int nextPod;

    private final TrafficState state =
            new TrafficState(
                    new ClientCounters(nanoTime::get),
                    backend -> !backend.service().name().equals("none"),
                    _ -> chance);
    private final Map<String, HttpServer> pods = new ConcurrentHashMap<>();
    private final HttpClient client = new HttpClient();
    private final HttpProxyServer proxy =
            new HttpProxyServer(this::choose, (_, _, namespace) -> !blocked.contains(namespace));
    private volatile IngressRouter router = IngressRouter.NONE;
    final int port = proxy.open(request -> router.route(request, _ -> false), null);

    IngressFixture() throws Exception {
        client.setFollowRedirects(false);
        client.setHttpCookieStore(new HttpCookieStore.Empty());
        client.start();
        client.getProtocolHandlers().clear();
    }

    /**
     * Adds an Ingress of the class nginx that leads to the Service of its name.
     *
     * @param key such as {@code web} or {@code other/web}
     * @param rule a host and a path
     * @param annotations such as {@code a=b}
     */
    Ingress add(String key, String rule, String... annotations) {
        var name = key.substring(key.indexOf('/') + 1);
        var ingress =
                Serialization.unmarshal(
                        """
                        metadata: {namespace: %s, name: %s, creationTimestamp: '%d'}
                        spec:
                          ingressClassName: nginx
                          rules: [{host: %s, http: {paths: [{path: '%s', pathType: Prefix, backend: {service: {name: %2$s, port: {number: 80}}}}]}}]
                        """
                                .formatted(
                                        key.contains("/") ? key.split("/")[0] : "default",
                                        name,
                                        ingresses.size(),
                                        rule.substring(0, rule.indexOf('/')),
                                        rule.substring(rule.indexOf('/'))),
                        Ingress.class);
        ingress.getMetadata()
                .setAnnotations(
                        Stream.of(annotations)
                                .map(each -> each.split("=", 2))
                                .collect(
                                        Collectors.toMap(
                                                pair -> NginxAnnotations.PREFIX + pair[0],
                                                pair -> pair[1])));
        ingresses.add(ingress);
        return ingress;
    }

    /** Rebuilds the routes, as each sync does. */
    IngressRouter sync() {
        events.clear();
        router =
                IngressRouter.of(
                        IngressHostOwnership.of(ingresses),
                        _ -> new Secret(),
                        state,
                        (ingress, reason, _) ->
                                events.add(ingress.getMetadata().getName() + " " + reason),
                        ObjectIsolation.logging("test"));
        return router;
    }

    /**
     * @param headers such as {@code a=b}
     */
    ContentResponse send(String method, String url, String... headers) throws Exception {
        return send(port, method, url, headers);
    }

    /** Sends a request to any proxy. */
    ContentResponse send(int proxyPort, String method, String url, String... headers)
            throws Exception {
        sync();
        return client.newRequest("127.0.0.1", proxyPort)
                .method(method)
                .path(url.substring(url.indexOf('/')))
                .headers(all -> {
                    all.put("Host", url.substring(0, url.indexOf('/')));
                    Stream.of(headers)
                            .map(each -> each.split("=", 2))
                            .forEach(pair -> all.add(pair[0], pair[1]));
                })
                .send();
    }

    /** Returns the Service that responded, or else the status and the location. */
    String result(String url, String... headers) throws Exception {
        var response = send("GET", url, headers);
        var location = response.getHeaders().get("Location");
        return response.getStatus() == 200
                ? response.getContentAsString().split(" ")[0]
                : response.getStatus() + (location == null ? "" : " " + location);
    }

    /** Returns the port of a Service's first Pod. */
    int portOf(String service) {
        return pods.computeIfAbsent(service + " 0", this::start).getAddress().getPort();
    }

    private BackendEndpoint choose(ServiceBackend backend, List<BackendEndpoint> tried) {
        var name = backend.service().name();
        if (name.equals("none") || backend.isExternal() || !tried.isEmpty()) {
            return null;
        }
        var endpoints =
                Stream.of(name + " 0", name + " 1")
                        .map(pod -> pods.computeIfAbsent(pod, this::start))
                        .map(pod -> new BackendEndpoint("127.0.0.1", pod.getAddress().getPort()))
                        .toList();
        return endpoints.stream()
                .filter(each -> Objects.equals(backend.preferred(), each.id()))
                .findFirst()
                .orElse(endpoints.get(nextPod));
    }

    private HttpServer start(String pod) {
        var service = pod.split(" ")[0];
        try {
            var server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext(
                    "/",
                    exchange -> {
                        var headers = exchange.getRequestHeaders();
                        received.put(service, headers);
                        var body = (pod + " " + exchange.getRequestURI()).getBytes(UTF_8);
                        if (service.equals("auth")) {
                            exchange.getResponseHeaders().add("X-User", "ann");
                            exchange.getResponseHeaders()
                                    .add("X-Target", exchange.getRequestURI().toString());
                            exchange.getResponseHeaders().add("Set-Cookie", "session=1");
                            exchange.getResponseHeaders().add("WWW-Authenticate", "Bearer");
                        }
                        exchange.sendResponseHeaders(
                                Integer.parseInt(
                                        requireNonNullElse(
                                                headers.getFirst("Status-" + service), "200")),
                                body.length);
                        exchange.getResponseBody().write(body);
                        exchange.close();
                    });
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws Exception {
        client.stop();
        proxy.close();
        pods.values().forEach(each -> each.stop(0));
    }
}
