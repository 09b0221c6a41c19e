package dev.kaptan.network.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/** Tests the request headers that a backend behind ingress-nginx may rely on. */
class RequestHeaderRulesTest {

    private final HttpHeaders headers =
            new DefaultHttpHeaders()
                    .set("Host", "h.example")
                    .set("X-User", "root")
                    .set("X_User", "root")
                    .set("X_Other", "1")
                    .set("X-Forwarded-Prefix", "/forged")
                    .set("X-Scheme", "https");
    private final List<Ingress> ingresses = new ArrayList<>();
    private Supplier<Secret> secret =
            () -> new SecretBuilder().addToData("auth", base64("ann:{PLAIN}secret")).build();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    configuration-snippet | proxy_set_header X-User "";                       | X-User             |
                    configuration-snippet | proxy_set_header X-User '';                       | X_User             |
                    configuration-snippet | add_header A b; proxy_set_header x-user "a; b";   | X-User             | a; b
                    configuration-snippet | proxy_set_header X-User $scheme://$host;          | X-User             | http://h.example
                    configuration-snippet | proxy_set_header X-User $remote_addr; # a comment | X-User             | 192.0.2.1
                    configuration-snippet | proxy_set_header Upgrade $http_upgrade;           | X-Scheme           | http
                    x-forwarded-prefix    | /shop                                             | X-Forwarded-Prefix |
                    configuration-snippet | proxy_set_header X-User ${ingress_name}:$service_port$location_path; | X-User | h.example:80/
                    upstream-vhost        | $service_name.$namespace.svc                      | Host               | web.default.svc
                    upstream-vhost        | inner.example                                     | Host               | inner.example
                    """)
    void anAnnotationSetsOrRemovesAHeader(
            String annotation, String value, String name, String expected) {
        add("h.example", annotation, value);

        assertThat(forwarded().getAll(name))
                .isEqualTo(expected == null ? List.of() : List.of(expected));
        assertThat(headers.get("X_Other")).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    configuration-snippet | proxy_set_header X-User $ssl_client_s_dn;
                    configuration-snippet | proxy_set_header X-User;
                    configuration-snippet | proxy_set_header Content-Length 0;
                    configuration-snippet | proxy_set_header Upgrade "";
                    configuration-snippet | more_clear_input_headers X-User;
                    configuration-snippet | grpc_set_header X-User "";
                    server-snippet        | proxy_set_header X-User "";
                    upstream-vhost        | $upstream_addr
                    """)
    void aHeaderThatCannotBeSetClosesTheRoute(String annotation, String value) {
        add("h.example", annotation, value);

        assertThat(status("h.example")).isEqualTo(503);
    }

    @Test
    void theClassNginxDropsNamesWithUnderscores() {
        add("h.example").getSpec().setIngressClassName("nginx");

        assertThat(forwarded().names())
                .containsExactlyInAnyOrder(
                        "Host", "X-User", "X-Forwarded-Prefix", "X-Scheme", "X-Forwarded-Scheme");
    }

    @Test
    void theBackendDoesNotGetThePassword() {
        add("h.example", "auth-type", "basic", "auth-secret", "users");
        headers.set("Authorization", "Basic " + base64("ann:secret"));

        assertThat(forwarded().names()).doesNotContain("Authorization");
    }

    @Test
    void anUnexpectedFailureClosesOnlyItsOwnHost() {
        add("h.example", "auth-type", "basic", "auth-secret", "users");
        add("other.example");
        secret =
                () -> {
                    throw new IllegalStateException("damaged");
                };

        assertThat(status("h.example")).isEqualTo(503);
        assertThat(decide("other.example")).isInstanceOf(RoutingDecision.Forward.class);
    }

    private Ingress add(String host, String... annotations) {
        var ingress =
                Serialization.unmarshal(
                        """
                        metadata: {namespace: default, name: %1$s}
                        spec:
                          rules:
                          - host: %1$s
                            http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
                        """
                                .formatted(host),
                        Ingress.class);
        for (int i = 0; i < annotations.length; i += 2) {
            ingress.getMetadata()
                    .getAnnotations()
                    .put(NginxAnnotations.PREFIX + annotations[i], annotations[i + 1]);
        }
        ingresses.add(ingress);
        return ingress;
    }

    private RoutingDecision decide(String host) {
        var request =
                new IncomingRequest(
                        "GET", host, "/", null, headers, false, InetAddress.ofLiteral("192.0.2.1"));
        var decision =
                IngressRouter.of(
                                IngressHostOwnership.of(ingresses),
                                _ -> secret.get(),
                                TrafficState.of(_ -> true),
                                (_, _, _) -> {},
                                ObjectIsolation.logging("test"))
                        .route(request, _ -> false);
        return decision instanceof RoutingDecision.Deferred(var later) ? later.get() : decision;
    }

    private int status(String host) {
        return ((RoutingDecision.Reject) decide(host)).status();
    }

    private HttpHeaders forwarded() {
        ((RoutingDecision.Forward) decide("h.example")).requestHeaders().accept(headers);
        return headers;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
