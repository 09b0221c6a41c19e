package dev.kaptan.network.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.ingress.IngressHostOwnership.CertificateCandidate;

import io.netty.handler.codec.http.DefaultHttpHeaders;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sends real requests through Ingresses, and expects what ingress-nginx's template and Lua code do.
 */
@Timeout(120)
class NginxTrafficTest {
    private static final String AUTH = "auth-url=http://auth.sso.svc.cluster.local:4180/check";
    private static final InetAddress CLIENT = InetAddress.getLoopbackAddress();

    private final IngressFixture proxy = new IngressFixture();

    NginxTrafficTest() throws Exception {}

    @AfterEach
    void close() throws Exception {
        proxy.close();
    }

    @ParameterizedTest
    @CsvSource({"nginx, nginx, tool", "nginx, kaptan, 404", "kaptan, nginx, 404"})
    void onlyTheClassNginxSharesAHost(String ofOwner, String ofOther, String expected)
            throws Exception {
        proxy.add("shop", "h/shop").getSpec().setIngressClassName(ofOwner);
        var tool = proxy.add("other/tool", "h/tool");
        tool.getSpec().setIngressClassName(ofOther);
        proxy.add("other/thief", "h/shop").getSpec().setIngressClassName(ofOther);
        var owners = IngressHostOwnership.of(proxy.ingresses);
        var guests = new CertificateCandidate<>("other", "h", "guest");

        assertThat(List.of(proxy.result("h/shop"), proxy.result("h/tool")))
                .containsExactly("shop", expected);
        assertThat(owners.conflicts(tool).isEmpty()).isEqualTo(expected.equals("tool"));
        assertThat(owners.certificates(List.of(guests)).containsKey("h"))
                .isEqualTo(expected.equals("tool"));
        assertThat(
                        owners.certificates(
                                List.of(
                                        guests,
                                        new CertificateCandidate<>("default", "h", "owner"))))
                .containsEntry("h", "owner");
    }

    @Test
    void aRestrictionOfASharedHostClosesItsGuestsToo() throws Exception {
        proxy.add("shop", "h/shop", "auth-tls-secret=default/ca");
        proxy.add("other/tool", "h/tool");

        assertThat(proxy.result("h/tool")).isEqualTo("503");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    *                                 | https://a.example   | *
                    http://a:3000, https://*.example  | https://b.example   | https://b.example
                    https://*.example                 | https://c.b.example |
                    https://a.example/                | https://a.example   |
                    """)
    void aPreflightNeedsNoCredentialsAndARefusalHasCorsHeaders(
            String allowed, String origin, String expected) throws Exception {
        proxy.add(
                "web",
                "h/",
                "enable-cors=true",
                "cors-allow-origin=" + allowed,
                "cors-max-age=7",
                AUTH);

        var preflight = proxy.send("OPTIONS", "h/", "Origin=" + origin, "Status-auth=403");
        var refusal = proxy.send("GET", "h/", "Origin=" + origin, "Status-auth=403");

        assertThat(preflight.getStatus()).isEqualTo(expected == null ? 403 : 204);
        assertThat(preflight.getHeaders().get("Access-Control-Max-Age"))
                .isEqualTo(expected == null ? null : "7");
        assertThat(refusal.getHeaders().get("Access-Control-Allow-Origin")).isEqualTo(expected);
        assertThat(proxy.received).doesNotContainKey("web");
    }

    @ParameterizedTest
    @CsvSource({
        "canary-weight=30, A=b, next", "canary-weight=29, A=b, main",
                "canary-weight=100, X=never, main", "canary-weight=0, X=always, next",
        "canary-weight=0, Cookie=a=b; c=always, next", "canary-weight=100, Cookie=c=never, main",
                "canary-by-header-value=v2, X=v2, next",
                "canary-by-header-value=v2, X=always, main",
        "canary-by-header-pattern=v[2-3]$, X=av3, next",
                "canary-by-header-pattern=v[2-3]$, X=v1, main"
    })
    void aCanaryGetsTheRequestsThatItSelects(String annotation, String header, String expected)
            throws Exception {
        proxy.chance = 29;
        proxy.add("main", "h/");
        proxy.add(
                "other/next",
                "h/",
                "canary=true",
                "canary-by-header=X",
                "canary-by-cookie=c",
                annotation);

        assertThat(proxy.result("h/", header)).isEqualTo(expected);
        assertThat(proxy.events).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        AUTH + ", use-regex=false, 401",
        "use-regex=false, " + AUTH + ", 401",
        "use-regex=false, allowlist-source-range=10.0.0.1, 403",
        "use-regex=false, auth-type=digest, 503"
    })
    void aCanaryHasTheRestrictionsOfBothIngresses(String ofMain, String ofCanary, String expected)
            throws Exception {
        proxy.add("main", "h/", ofMain);
        proxy.add("next", "h/", "canary=true", "canary-weight=100", ofCanary);

        assertThat(proxy.result("h/", "Status-auth=401")).isEqualTo(expected);
    }

    @Test
    void aCanaryWithoutPodsOrWithoutAMainPathGetsNoRequests() throws Exception {
        proxy.add("main", "h/");
        proxy.add("none", "h/", "canary=true", "canary-weight=100");
        proxy.add("lonely", "h/a", "canary=true", "canary-weight=100");

        assertThat(proxy.result("h/a")).isEqualTo("main");
        assertThat(proxy.events).containsExactly("lonely BadCanary");
    }

    @ParameterizedTest
    @CsvSource({"200, web", "202, web", "401, 401", "403, 403", "302, 500", "404, 500"})
    void theAuthServerDecides(int status, String expected) throws Exception {
        proxy.add("web", "h/", AUTH);

        assertThat(proxy.result("h/", "Status-auth=" + status)).isEqualTo(expected);
        assertThat(proxy.received.containsKey("web")).isEqualTo(expected.equals("web"));
    }

    @Test
    void thePodGetsTheAuthServersHeadersAndNeverTheClients() throws Exception {
        proxy.add(
                "web",
                "h/",
                AUTH + "$request_uri",
                "auth-response-headers=X-User, X-Groups, X-Target",
                "auth-snippet=proxy_set_header X-Forwarded-Method $request_method;",
                "auth-cache-key=$host");

        var response =
                proxy.send(
                        "DELETE",
                        "h/a?b",
                        "X-User=root",
                        "X-Groups=admins",
                        "X_Groups=admins",
                        "X-Original-URL=/public",
                        "Cookie=a=b");

        assertThat(response.getHeaders().get("Set-Cookie")).isEqualTo("session=1");
        assertThat(
                        Stream.of("X-User", "X-Groups", "X_Groups", "X-Target")
                                .map(proxy.received.get("web")::get))
                .containsExactly(List.of("ann"), null, null, List.of("/check/a?b"));
        assertThat(
                        Stream.of(
                                        "Host",
                                        "X-Original-URL",
                                        "X-Original-Method",
                                        "X-Forwarded-Method",
                                        "Cookie")
                                .map(proxy.received.get("auth")::getFirst))
                .containsExactly(
                        "auth.sso.svc.cluster.local", "http://h/a?b", "DELETE", "DELETE", "a=b");
        assertThat(proxy.send("GET", "h/", "Status-auth=401").getHeaders().get("WWW-Authenticate"))
                .isEqualTo("Bearer");
    }

    @Test
    void headersTakeTheGroupsOfThePathButNoLineBreak() throws Exception {
        proxy.add("web", "h/([^/]+)/(.*)", "rewrite-target=/$2", "x-forwarded-prefix=/$1");

        assertThat(proxy.result("h/shop%0D%0AX-User:%20root/a")).isEqualTo("web");
        assertThat(proxy.received.get("web").getFirst("X-Forwarded-Prefix"))
                .isEqualTo("/shop%0D%0AX-User: root");
    }

    @Test
    void theAuthServerAndThePodGetTheSameRequestId() throws Exception {
        var header = "snippet=proxy_set_header X-Id $req_id;";
        proxy.add(
                "web",
                "h/",
                "auth-url=http://auth.$namespace.svc/$service_name?v=$http_x_own",
                "auth-response-headers=X-Target",
                "auth-" + header,
                "configuration-" + header);

        proxy.send("GET", "h/", "X-Own=a b");
        assertThat(proxy.received.get("web").getFirst("X-Target")).isEqualTo("/web?v=a%20b");
        assertThat(proxy.received.get("web").getFirst("X-Id"))
                .matches("[0-9a-f]{32}")
                .isEqualTo(proxy.received.get("auth").getFirst("X-Id"));
        proxy.send("GET", "h/", "X-Request-ID=given");
        assertThat(proxy.received.get("web").getFirst("X-Id")).isEqualTo("given");
    }

    /** cert-manager's {@code http01-edit-in-place} adds such a path to the protected Ingress. */
    @Test
    void onlyARuleForAnAcmeChallengeNeedsNoCredentials() throws Exception {
        var challenge = "h" + IngressRoute.ACME_PATH + "/token";
        proxy.add("web", "h/", AUTH, "auth-response-headers=X-User");
        assertThat(proxy.result(challenge, "Status-auth=401")).isEqualTo("401");

        var solver = proxy.add("solver", challenge, AUTH, "auth-response-headers=X-User");
        assertThat(proxy.result(challenge, "Status-auth=401", "X-User=root")).isEqualTo("solver");
        assertThat(proxy.received.get("solver")).doesNotContainKey("X-user");

        solver.getMetadata()
                .getAnnotations()
                .put(NginxAnnotations.PREFIX + "allowlist-source-range", "10.0.0.1");
        assertThat(proxy.result(challenge)).isEqualTo("403");
    }

    @Test
    void preflightsAndRedirectsPrecedeTheRestrictions() throws Exception {
        var denied = "denylist-source-range=127.0.0.1";
        proxy.add("web", "h/", denied, "force-ssl-redirect=true", "enable-cors=true");
        proxy.add(
                "old", "h/old", denied, "force-ssl-redirect=true", "permanent-redirect=http://new");

        assertThat(proxy.send("OPTIONS", "h/a").getStatus()).isEqualTo(204);
        assertThat(proxy.result("h/a")).isEqualTo("308 https://h/a");
        assertThat(proxy.result("h/old")).isEqualTo("301 http://new");
        assertThat(proxy.received).isEmpty();
    }

    /** This is how oauth2-proxy's documentation sets it up. */
    @ParameterizedTest
    @CsvSource({
        "https://$host/oauth2/start?rd=$escaped_request_uri,"
                + " https://h/oauth2/start?rd=%2Fa%3Fb%26c",
        "https://sso/start?x, https://sso/start?x&rd=http://h%2Fa%3Fb%26c"
    })
    void anotherIngressOfTheHostCanServeTheAuthUrl(String signIn, String expected)
            throws Exception {
        proxy.add("web", "h/", "auth-url=https://$host/oauth2/auth", "auth-signin=" + signIn);
        assertThat(proxy.result("h/")).as("without that Ingress").isEqualTo("500");
        assertThat(proxy.received).isEmpty();
        proxy.add("sso/auth", "h/oauth2");

        assertThat(proxy.result("h/a?b&c", "Status-auth=401")).isEqualTo("302 " + expected);
        assertThat(proxy.result("h/a")).isEqualTo("web");
    }

    @ParameterizedTest
    @CsvSource({
        "default, sso.a.example, web",
        "other, sso.localhost, web",
        "other, sso.a.example, 500"
    })
    void anotherNamespaceCannotClaimTheHostOfTheAuthUrl(
            String namespace, String host, String expected) throws Exception {
        proxy.add("web", "h/", "auth-url=https://" + host + "/check");
        proxy.add(namespace + "/auth", host + "/");

        assertThat(proxy.result("h/")).isEqualTo(expected);
    }

    @Test
    void aCookieKeepsTheClientWithItsPodAndAwayFromTheCanary() throws Exception {
        proxy.add(
                "web",
                "h/app",
                "affinity=cookie",
                "session-cookie-name=route",
                "session-cookie-max-age=60",
                "session-cookie-samesite=Lax");
        var cookie = proxy.send("GET", "h/app").getHeaders().get("Set-Cookie");
        assertThat(cookie)
                .startsWith("route=")
                .contains("Max-Age=60", "Path=/app", "SameSite=Lax", "HTTPOnly");
        proxy.nextPod = 1;
        proxy.add("next", "h/app", "canary=true", "canary-weight=100");

        var returning = proxy.send("GET", "h/app", "Cookie=" + cookie.split(";")[0]);
        var newcomer = proxy.send("GET", "h/app", "Cookie=route=nonsense");

        assertThat(returning.getContentAsString()).startsWith("web 0");
        assertThat(returning.getHeaders().get("Set-Cookie")).isNull();
        assertThat(newcomer.getContentAsString()).startsWith("next 1");
        proxy.chance = 100;
        assertThat(
                        proxy.result(
                                "h/app",
                                "Cookie=" + newcomer.getHeaders().get("Set-Cookie").split(";")[0]))
                .isEqualTo("next");
    }

    @ParameterizedTest
    @CsvSource({
        "app-root=/app, h:81/?q, 302 http://h:81/app",
        "app-root=/$arg_to, h/?to=a, 302 http://h/a",
        "app-root=/app, h/app, web",
        "permanent-redirect=, h/app, web",
        "limit-rps=, h/app, web",
        "permanent-redirect=https://new$request_uri, h/app/a?q, 301 https://new/app/a?q",
        "temporal-redirect=https://new, h/app, 302 https://new",
        "from-to-www-redirect=true, www.h:81/a?q, 308 http://h:81/a?q",
        "from-to-www-redirect=false, www.h/a, 404"
    })
    void redirects(String annotation, String url, String expected) throws Exception {
        proxy.add("web", "h/app", annotation);

        assertThat(proxy.result(url)).isEqualTo(expected);
        assertThat(proxy.events).isEmpty();
    }

    @Test
    void anAliasDoesNotTakeTheHostOfAnotherIngress() throws Exception {
        proxy.add("web", "www.h/", "from-to-www-redirect=true");
        assertThat(proxy.result("h/")).isEqualTo("308 http://www.h");
        proxy.add("other/tool", "h/");

        assertThat(proxy.result("h/")).isEqualTo("tool");
    }

    @ParameterizedTest
    @CsvSource({"limit-rps=2, 500", "limit-rpm=2, 30000"})
    void aClientGetsItsBurstAndThenItsRate(String limit, long intervalMillis) throws Exception {
        proxy.add("web", "h/", limit, "limit-burst-multiplier=1");
        proxy.add(
                "exempt",
                "h/exempt",
                limit,
                "limit-burst-multiplier=0",
                "limit-whitelist=127.0.0.0/8");
        var results = new ArrayList<String>();
        for (int i = 0; i < 6; i++) {
            proxy.nanoTime.addAndGet(i == 4 ? TimeUnit.MILLISECONDS.toNanos(intervalMillis) : 0);
            results.add(proxy.result("h/"));
            assertThat(proxy.result("h/exempt")).isEqualTo("exempt");
        }

        assertThat(results).containsExactly("web", "web", "web", "503", "web", "503");
    }

    @Test
    void aClientHasOnlySoManyRequestsInProgress() {
        proxy.add("web", "h/", "limit-connections=1");
        Function<InetAddress, RoutingDecision> decide =
                client ->
                        proxy.sync()
                                .route(
                                        new IncomingRequest(
                                                "GET",
                                                "h",
                                                "/",
                                                null,
                                                new DefaultHttpHeaders(),
                                                false,
                                                client),
                                        _ -> false);

        var first = (RoutingDecision.Filtered) decide.apply(CLIENT);
        assertThat(decide.apply(CLIENT)).isInstanceOf(RoutingDecision.Reject.class);
        assertThat(decide.apply(InetAddress.ofLiteral("10.0.0.1")))
                .isInstanceOf(RoutingDecision.Filtered.class);
        first.done().run();
        assertThat(decide.apply(CLIENT)).isInstanceOf(RoutingDecision.Filtered.class);
    }

    @ParameterizedTest
    @CsvSource({
        "use-regex=false, use-regex=false, web, ''",
        "allowlist-source-range=127.0.0.1, use-regex=false, web, ''",
        "allowlist-source-range=10.0.0.1, use-regex=false, , ''",
        AUTH + ", use-regex=false, , web BadAnnotation",
        "use-regex=false, " + AUTH + ", , web BadAnnotation",
        "use-regex=false, allowlist-source-range=10.0.0.1, , web BadAnnotation"
    })
    void passthroughNeverEvadesARestrictionOfItsHost(
            String own, String ofOther, String expected, String event) {
        proxy.add("web", "h/", "ssl-passthrough=true", own);
        proxy.add("admin", "h/admin", ofOther);
        proxy.add("open", "open/", "ssl-passthrough=true");

        var backend = proxy.sync().passthrough().route("h", CLIENT);

        assertThat(backend == null ? null : backend.service().name()).isEqualTo(expected);
        assertThat(String.join("", proxy.events)).isEqualTo(event);
    }

    @Test
    void aGuestCannotTakeTheTlsConnectionsOfAHost() {
        proxy.add("shop", "h/shop");
        proxy.add("other/thief", "h/", "ssl-passthrough=true");

        assertThat(proxy.sync().passthrough()).isNull();
        assertThat(proxy.events).containsExactly("thief BadAnnotation");
    }

    @Test
    void policiesJudgeAnAuthUrlByTheNamespaceOfItsIngress() throws Exception {
        proxy.add("web", "h/", AUTH);
        proxy.add("other/web", "other/", AUTH);
        proxy.blocked.add("other");

        assertThat(proxy.result("other/")).isEqualTo("500");
        assertThat(proxy.received).isEmpty();
        assertThat(proxy.result("h/")).isEqualTo("web");
    }

    @Test
    void anOlderIngressThatNamedAHostLaterDoesNotOwnIt() throws Exception {
        var thief = proxy.add("other/thief", "h/");
        thief.getMetadata().setAnnotations(Map.of(AddressClaims.ANNOTATION, "host:h=2"));
        proxy.add("shop", "h/").getSpec().setIngressClassName("kaptan");

        assertThat(proxy.result("h/")).isEqualTo("shop");
        assertThat(IngressHostOwnership.of(proxy.ingresses).conflicts(thief)).containsExactly("h");
    }
}
