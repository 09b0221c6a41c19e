package dev.kaptan.network.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.BackendProtocol;
import dev.kaptan.network.http.ForwardOptions;
import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.ProxyTimeouts;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.HTTPIngressPath;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackendBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests the annotations with the results that ingress-nginx documents or gives. */
class NginxAnnotationsTest {

    private static final String AUTH = "auth-type=basic&auth-secret=users";

    private final List<Ingress> ingresses = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Map<String, Map<String, String>> secrets = new HashMap<>();
    private final HttpHeaders headers = new DefaultHttpHeaders();
    private String client = "192.0.2.1";
    private boolean secure;
    private boolean hasCertificate;

    @ParameterizedTest
    @CsvSource({
        "/something(/|$)(.*), /$2, /something, /",
        "/something(/|$)(.*), /$2, /something/, /",
        "/something(/|$)(.*), /$2, /something/new?a=%20, /new?a=%20",
        "/something(/|$)(.*), /$2, /SOMETHING/New, /New",
        "/something(/|$)(.*), /$2, /something/a%20b%3Fc%0D%0A%25/%FF, /a%20b%3Fc%0D%0A%25/%FF",
        "/something(/|$)(.*), /$2, /something//a%2Fb, /a/b",
        "/app, /, /app/deep/path?q, /?q",
        "/, /, /deep/path, -",
        "/(.*), $1, /a, /a",
        "/u/(.*), /user?name=${1}x, /u/a%26b?c=d, /user?name=a%26bx&c=d",
        "/u/(.*), /$1?, /u/a?c=d, /a",
        "/u(/x)?, /$1-$7, /u, /-",
        "/é/(.*), /$1, /%C3%A9/a, /a"
    })
    void rewritesTheTarget(String path, String target, String requested, String expected) {
        add("web", "rewrite-target=" + target, path);
        assertThat(requireNonNullElse(forward(requested).target(), "-")).isEqualTo(expected);
        assertThat(events).isEmpty();
    }

    @Test
    void aTargetWithASchemeRedirects() {
        add("web", "rewrite-target=https://$host/new/$1", "/old/(.*)");
        assertThat(result("/old/a?q")).isEqualTo("302 https://h.example/new/a?q");
    }

    /** The example of "Ingress Path Matching". */
    @ParameterizedTest
    @CsvSource({
        "/foo/bar/1, regex",
        "/foo/bar/, slash",
        "/foo/bar, plain",
        "/FOO/barn, plain",
        "/x/foo/bar, 404"
    })
    void oneRegularExpressionAppliesToTheWholeHostLongestFirst(String path, String expected) {
        add("plain", "", "/foo/bar");
        add("slash", "", "/foo/bar/");
        add("regex", "use-regex=true", "/foo/bar/.+");
        assertThat(result(path)).isEqualTo(expected);
    }

    @Test
    void aRegularExpressionDoesNotChangeThePathsOfAnotherNamespace() {
        add("mine", "", "/foo").getSpec().getRules().getFirst().setHost(null);
        var other = add("theirs", "use-regex=true", "/bar.*");
        other.getSpec().getRules().getFirst().setHost(null);
        other.getMetadata().setNamespace("other");
        assertThat(List.of(result("/foo"), result("/FOO"), result("/BARN")))
                .containsExactly("mine", "404", "theirs");
    }

    @Test
    void anImplementationSpecificPathOfTheClassNginxIsAPrefixOfTheText() {
        add("web", "", "/foo").getSpec().setIngressClassName("nginx");
        assertThat(result("/foobar")).isEqualTo("web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bad/(", "/bad/(?!x)", "/bad/(a{40}){40}", "/bad/a{600}b{600}"})
    void anInvalidRegularExpressionAffectsOnlyItsOwnPath(String path) {
        add("root", "", "/");
        add("web", "use-regex=true", path, "/good/[0-9]+");
        assertThat(List.of(result("/bad/a"), result("/good/1"), result("/")))
                .containsExactly("503", "web", "root");
        assertThat(events).containsExactly("web BadPath");
    }

    @ParameterizedTest
    @CsvSource({"use-regex=true, root", "use-regex=true&whitelist-source-range=10.0.0.0/8, 503"})
    void onlyARestrictedInvalidPathPrecedesOneOfEqualLength(String annotations, String expected) {
        add("root", "", "/");
        add("web", annotations, "/(?!public)");
        assertThat(result("/private")).isEqualTo(expected);
    }

    @Test
    void longInputIsMatchedOffTheConnectionsThreadAndWithinALimit() {
        add("web", "use-regex=true", "/[a-z]{0,50}[a-z]*$");
        assertThat(decide("/" + "a".repeat(8000))).isInstanceOf(RoutingDecision.Deferred.class);
        assertThat(result("/" + "a".repeat(8000))).isEqualTo("web");
        assertThat(result("/" + "a".repeat(9000))).isEqualTo("414");
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, '', true, /a?q, 308 https://h.example/a?q",
        "nginx, '', true, /a/, 308 https://h.example/a",
        "nginx, preserve-trailing-slash=true, true, /a/, 308 https://h.example/a/",
        "nginx, '', false, /a, web",
        "nginx, '', true, /.well-known/acme-challenge/x, web",
        "nginx, ssl-redirect=false, true, /a, web",
        "kaptan, '', true, /a, web",
        "kaptan, ssl-redirect=true, true, /a, 308 https://h.example/a",
        "kaptan, ssl-redirect=true, false, /a, web",
        "kaptan, force-ssl-redirect=true, false, /a, 308 https://h.example/a"
    })
    void redirectsToHttps(
            String className, String annotations, boolean tls, String path, String expected) {
        add("web", annotations, "/", IngressRoute.ACME_PATH)
                .getSpec()
                .setIngressClassName(className);
        hasCertificate = tls;
        assertThat(result(path)).isEqualTo(expected);
        secure = true;
        assertThat(result(path)).isEqualTo("web");
    }

    @ParameterizedTest
    @CsvSource({
        "'whitelist-source-range=10.0.0.0/24, 172.10.0.1', 10.0.0.7, web",
        "'whitelist-source-range=10.0.0.0/24, 172.10.0.1', 172.10.0.1, web",
        "'whitelist-source-range=10.0.0.0/24, 172.10.0.1', 172.10.0.2, 403",
        "allowlist-source-range=0.0.0.0/0, ::1, 403",
        "allowlist-source-range=fd00::/8, fd00::1, web",
        "denylist-source-range=10.0.0.0/8, 10.1.1.1, 403",
        "denylist-source-range=10.0.0.0/8, 11.1.1.1, web",
        "allowlist-source-range=10.0.0.0/8&denylist-source-range=10.0.0.1, 10.0.0.1, 403"
    })
    void checksTheClientsAddress(String annotations, String address, String expected) {
        add("web", annotations, "/");
        client = address;
        headers.set("X-Forwarded-For", "10.0.0.7");
        assertThat(result("/")).isEqualTo(expected);
    }

    /** The hashes come from OpenSSL and the C library. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{PLAIN}secret",
                "$apr1$abcdefgh$h9FWgUz3n9YxylKLlR5SQ/",
                "$1$abcdefgh$cHJi5PXp/ki/ktXzqlk6I1",
                "$5$abcdefgh$gruCpC7VkOTspMQTTSAR8mtlO9Upms.fwqE5y16JVM.",
                "$6$abcdefgh$ltjgWl6579NluT/Vi1nwEvcil.G5Nbc4NiXZaNGStk8PSwGfQv72N2CKPPrVACtLtip/cZ/1GM/O6IND4WQhG.",
                "$2y$05$abcdefghijklmnopqrstuuOQiyCxlgf/oeuTqixKmWdcYUh4Hjl0a",
                "abNANd1rDfiNc",
                "{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ=",
                "{SSHA}gVK8WC9YyFT1gMsQHTGCgT3sSv5zYWx0"
            })
    void acceptsOnlyTheRightPassword(String hash) {
        secrets.put(
                "users", Map.of("auth", "# a comment\nann:" + hash + ":Ann\r\nbob:{PLAIN}other\n"));
        add("web", AUTH, "/");
        var router = router();
        for (var credentials :
                List.of(
                        "ann:secreT",
                        "ann:secret",
                        "ann:secret",
                        "ann:",
                        "bob:secret",
                        "eve:secret",
                        "ann",
                        "ann:" + hash)) {
            logIn(credentials);
            assertThat(describe(router.route(request("/"), host -> false)))
                    .as(credentials)
                    .isEqualTo(credentials.equals("ann:secret") ? "web" : "401");
        }
        assertThat(events).isEmpty();
    }

    @Test
    void asksForThePasswordOfAUserInAMap() {
        secrets.put("users", Map.of("ann", "{PLAIN}a:b", "bob", "{PLAIN}secret\n"));
        add(
                "web",
                "auth-type=basic&auth-secret=default/users&auth-secret-type=auth-map&auth-realm=The"
                        + " \"shop\"\r\n"
                        + "X",
                "/");
        assertThat(((RoutingDecision.Reject) decide("/")).headers())
                .containsEntry("WWW-Authenticate", "Basic realm=\"The shopX\"");
        headers.set("Authorization", "Basic !");
        assertThat(result("/")).isEqualTo("401");
        logIn("bob:secret");
        assertThat(result("/")).isEqualTo("web");
    }

    @Test
    void aRuleForAnAcmeChallengeNeedsNoPassword() {
        secrets.put("users", Map.of("auth", "ann:{PLAIN}secret"));
        add("web", AUTH, "/", IngressRoute.ACME_PATH + "/a");
        assertThat(List.of("/a", "/b"))
                .map(token -> result(IngressRoute.ACME_PATH + token))
                .containsExactly("web", "401");
    }

    @Test
    void ignoresAnExpensiveHash() {
        secrets.put("users", Map.of("auth", "ann:$2y$13$" + "a".repeat(53)));
        add("web", AUTH, "/");
        logIn("ann:secret");
        assertThat(result("/")).isEqualTo("401");
        assertThat(events).containsExactly("web BadAuthSecret");
    }

    @Test
    void restrictionsCoverEncodedPathsAndTheDefaultBackend() {
        add("root", "", "/");
        var guarded = add("admin", "whitelist-source-range=10.0.0.1", "/admin");
        assertThat(List.of("/admin%2Fa", "/%2fadmin", "//%61dmin"))
                .map(this::result)
                .containsOnly("403");
        ingresses.removeFirst();
        guarded.getSpec().setDefaultBackend(backend("admin"));
        assertThat(result("/elsewhere")).isEqualTo("403");
    }

    @ParameterizedTest
    @CsvSource({
        "auth-type=basic&auth-secret=missing, BadAuthSecret",
        "auth-type=basic&auth-secret=other/users, BadAuthSecret",
        "auth-type=basic&auth-secret=empty, BadAuthSecret",
        "auth-type=basic&auth-secret=users&auth-secret-type=x, BadAuthSecret",
        "auth-type=digest&auth-secret=users, BadAnnotation",
        "auth-type=basic, BadAnnotation",
        "auth-secret=users, BadAnnotation",
        "whitelist-source-range=10.0.0.0/33, BadAnnotation",
        "whitelist-source-range=, BadAnnotation",
        "denylist-source-range=localhost, BadAnnotation",
        "rewrite-target=/$unknown, BadAnnotation",
        "rewrite-target=/a b, BadAnnotation",
        "backend-protocol=FCGI, BadAnnotation",
        "auth-url=auth, BadAnnotation",
        "auth-url=http://$arg_a/, BadAnnotation",
        "auth-url=http://$host:8080/, BadAnnotation",
        "auth-url=http://a.other.svc/, BadAnnotation",
        "auth-url=http://a.default.svc/&auth-snippet=return 200;, BadAnnotation",
        "auth-url=http://a.default.svc/&auth-response-headers=A B, BadAnnotation",
        "auth-url=http://a.default.svc/&auth-proxy-set-headers=a, UnsupportedAnnotation",
        "auth-signin=http://a/, UnsupportedAnnotation",
        "limit-rps=many, BadAnnotation",
        "permanent-redirect=elsewhere, BadAnnotation",
        "proxy-ssl-verify=on, UnsupportedAnnotation",
        "modsecurity-snippet=SecRuleEngine On, UnsupportedAnnotation",
        "configuration-snippet=add_header A b; deny all;, UnsupportedAnnotation",
        "configuration-snippet=add_header A b#; return 403;, UnsupportedAnnotation",
        "configuration-snippet=if ($a) { return 403; }, UnsupportedAnnotation",
        "ingress.kubernetes.io/whitelist-source-range=10.0.0.1, UnsupportedAnnotation",
        "nginx.org/basic-auth-secret=users, UnsupportedAnnotation"
    })
    void whatCannotBeEnforcedClosesOnlyItsOwnIngress(String annotations, String reason) {
        secrets.put("users", Map.of("auth", "ann:{PLAIN}secret"));
        secrets.put("empty", Map.of());
        add("root", "", "/");
        add("web", annotations, "/web");
        logIn("ann:secret");
        assertThat(result("/web")).isEqualTo("503");
        assertThat(result("/")).isEqualTo("root");
        assertThat(events).containsExactly("web " + reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auth-tls-secret=default/ca", "server-snippet=deny all;"})
    void aRestrictionOfTheWholeHostClosesItsOtherIngresses(String annotations) {
        add("root", "", "/");
        add("web", annotations, "/web");
        assertThat(result("/")).isEqualTo("503");
    }

    @ParameterizedTest
    @CsvSource({
        "limit-rate=1, UnsupportedAnnotation",
        "no-such-thing=1, UnsupportedAnnotation",
        "auth-tls-verify-client=off, UnsupportedAnnotation",
        "'configuration-snippet=# deny\nmore_set_headers \"A: b; deny\";\n', UnsupportedAnnotation",
        "proxy-body-size=much, BadAnnotation",
        "proxy-read-timeout=60s, BadAnnotation",
        "use-regex=yes, BadAnnotation"
    })
    void otherAnnotationsOnlyGetAWarning(String annotations, String reason) {
        add("web", annotations + "&cert-manager.io/issuer=a", "/");
        assertThat(forward("/").options()).isEqualTo(ForwardOptions.DEFAULTS);
        assertThat(events).containsExactly("web " + reason);
    }

    @Test
    void aCanaryDoesNotTakeTheRequestsOfItsMainIngress() {
        add("canary", "canary=true", "/");
        add("main", "", "/");
        assertThat(result("/")).isEqualTo("main");
        assertThat(events).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "grpc, H2C, 8m, 8388608",
        "GRPCS, H2, 1G, 1073741824",
        "HTTPS, HTTPS, 100, 100",
        "HTTP, HTTP, 0, 9223372036854775807"
    })
    void setsTheProtocolAndTheLimits(
            String name, BackendProtocol protocol, String size, long bytes) {
        add(
                "web",
                "backend-protocol=%s&proxy-body-size=%s&proxy-connect-timeout=1&proxy-read-timeout=2&proxy-send-timeout=3"
                        .formatted(name, size),
                "/");
        var timeouts =
                new ProxyTimeouts(
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(3),
                        null,
                        null);
        assertThat(forward("/").options())
                .isEqualTo(new ForwardOptions(protocol, null, bytes, timeouts));
    }

    /** Adds an Ingress that leads to the Service of its name. Annotations are a=b&c=d. */
    private Ingress add(String name, String annotations, String... paths) {
        var metadata =
                new ObjectMetaBuilder()
                        .withNamespace("default")
                        .withName(name)
                        .withCreationTimestamp("" + ingresses.size());
        Stream.of(annotations.split("&"))
                .filter(each -> !each.isEmpty())
                .map(each -> each.split("=", 2))
                .forEach(pair ->
                        metadata.addToAnnotations(
                                pair[0].contains("/") ? pair[0] : NginxAnnotations.PREFIX + pair[0],
                                pair[1]));
        var http =
                new IngressBuilder()
                        .withMetadata(metadata.build())
                        .withNewSpec()
                        .addNewRule()
                        .withHost("h.example")
                        .withNewHttp();
        for (var path : paths) {
            http.addToPaths(new HTTPIngressPath(backend(name), path, "ImplementationSpecific"));
        }
        ingresses.add(http.endHttp().endRule().endSpec().build());
        return ingresses.getLast();
    }

    private static IngressBackend backend(String service) {
        return new IngressBackendBuilder()
                .withNewService()
                .withName(service)
                .withNewPort(null, 80)
                .endService()
                .build();
    }

    private void logIn(String credentials) {
        headers.set("Authorization", "basic " + base64(credentials));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private Secret secret(ObjectKey key) {
        if (!secrets.containsKey(key.name())) {
            throw new IllegalArgumentException("it does not exist");
        }
        var secret = new SecretBuilder();
        secrets.get(key.name()).forEach((name, value) -> secret.addToData(name, base64(value)));
        return secret.build();
    }

    private IngressRouter router() {
        events.clear();
        return IngressRouter.of(
                IngressHostOwnership.of(ingresses),
                this::secret,
                TrafficState.of(_ -> true),
                (ingress, reason, message) ->
                        events.add(ingress.getMetadata().getName() + " " + reason),
                ObjectIsolation.logging("test"));
    }

    private IncomingRequest request(String target) {
        var parts = target.split("\\?", 2);
        return new IncomingRequest(
                "GET",
                "h.example",
                parts[0],
                parts.length > 1 ? parts[1] : null,
                headers,
                secure,
                InetAddress.ofLiteral(client));
    }

    private RoutingDecision decide(String target) {
        return router().route(request(target), host -> hasCertificate);
    }

    private RoutingDecision.Forward forward(String target) {
        return (RoutingDecision.Forward) decide(target);
    }

    private String result(String target) {
        return describe(decide(target));
    }

    private static String describe(RoutingDecision decision) {
        return switch (decision) {
            case RoutingDecision.Forward forward -> forward.serviceBackend().service().name();
            case RoutingDecision.Redirect redirect -> redirect.status() + " " + redirect.location();
            case RoutingDecision.Reject reject -> Integer.toString(reject.status());
            case RoutingDecision.Deferred deferred -> describe(deferred.decision().get());
            default -> decision.toString();
        };
    }
}
