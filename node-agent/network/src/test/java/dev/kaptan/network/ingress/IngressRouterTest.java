package dev.kaptan.network.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.ingress.IngressHostOwnership.CertificateCandidate;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackend;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBackendBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;
import io.netty.handler.codec.http.DefaultHttpHeaders;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetAddress;
import java.util.List;

/** The path examples and precedence rules from the Ingress documentation. */
class IngressRouterTest {

    /**
     * Each rule is "type path" and routes to a Service of that name; "-" is the default backend.
     */
    @ParameterizedTest
    @CsvSource({
        "Prefix /, /, Prefix /",
        "Prefix /, /any/path, Prefix /",
        "Exact /foo, /foo, Exact /foo",
        "Exact /foo, /bar, -",
        "Exact /foo, /foo/, -",
        "Exact /foo/, /foo, -",
        "Prefix /foo, /foo, Prefix /foo",
        "Prefix /foo, /foo/, Prefix /foo",
        "Prefix /foo/, /foo, Prefix /foo/",
        "Prefix /foo/, /foo/, Prefix /foo/",
        "Prefix /aaa/bb, /aaa/bbb, -",
        "Prefix /aaa/bbb, /aaa/bbb, Prefix /aaa/bbb",
        "Prefix /aaa/bbb/, /aaa/bbb, Prefix /aaa/bbb/",
        "Prefix /aaa/bbb, /aaa/bbb/, Prefix /aaa/bbb",
        "Prefix /aaa/bbb, /aaa/bbb/ccc, Prefix /aaa/bbb",
        "Prefix /aaa/bbb, /aaa/bbbxyz, -",
        "Prefix /|Prefix /aaa, /aaa/ccc, Prefix /aaa",
        "Prefix /|Prefix /aaa, /aaa, Prefix /aaa",
        "Prefix /|Prefix /aaa, /ccc, Prefix /",
        "Prefix /aaa, /ccc, -",
        "Prefix /foo|Exact /foo, /foo, Exact /foo",
        "Prefix /foo|Exact /foo, /foo/, Prefix /foo",
        "ImplementationSpecific /foo, /foo/bar, ImplementationSpecific /foo",
        "Prefix /|Prefix /admin, //admin, Prefix /admin",
        "Prefix /|Prefix /admin, /%61dmin///x, Prefix /admin",
        "Prefix /|Prefix /a/b, /a//b/, Prefix /a/b",
        "Prefix /|Exact /a/b, //a/%62, Exact /a/b",
        "Prefix /|Prefix /a+b, /a%2Bb, Prefix /a+b",
        "Prefix /|Prefix /a/b, /a%2Fb, Prefix /",
        "Prefix /|Prefix /a, /%zz/a, Prefix /"
    })
    void pathsMatchAsDocumented(String rules, String path, String expected) {
        var ingress = ingress("one", "2026-01-01T00:00:00Z", "h.example", rules.split("\\|"));
        ingress.getSpec().setDefaultBackend(backend("-"));
        assertThat(found(List.of(ingress), "h.example", path)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "a.foo.com, exact",
        "b.foo.com, wildcard",
        "c.b.foo.com, any",
        "foo.com, any",
        "10.0.0.1, any"
    })
    void theMostSpecificHostWins(String host, String expected) {
        var all =
                List.of(
                        ingress("any", "1", null, "Prefix /"),
                        ingress("wildcard", "2", "*.foo.com", "Prefix /"),
                        ingress("exact", "3", "a.foo.com", "Prefix /"));
        all.forEach(each ->
                each.getSpec()
                        .getRules()
                        .getFirst()
                        .getHttp()
                        .getPaths()
                        .getFirst()
                        .setBackend(backend(each.getMetadata().getName())));
        assertThat(found(all, host, "/x")).isEqualTo(expected);
    }

    @Test
    void theOldestOfEqualRulesWins() {
        var young = ingress("a", "2026-01-02T00:00:00Z", "h", "Prefix /x");
        var old = ingress("b", "2026-01-01T00:00:00Z", "h", "Prefix /x/");
        assertThat(found(List.of(young, old), "h", "/x")).isEqualTo("Prefix /x/");
    }

    @Test
    void findsNothingWithoutAMatchOrADefault() {
        var ingress = ingress("a", "1", "h", "Prefix /x");
        assertThat(decide(List.of(ingress), "h", "/y")).isInstanceOf(RoutingDecision.Reject.class);
        assertThat(decide(List.of(ingress), "other", "/x"))
                .isInstanceOf(RoutingDecision.Reject.class);
        assertThat(decide(List.of(), "h", "/x")).isInstanceOf(RoutingDecision.Reject.class);
    }

    @ParameterizedTest
    @CsvSource({"Prefix /", "Prefix /login", "Exact /login", "Prefix /other"})
    void aNewerNamespaceGetsNoRequestForAHost(String rule) {
        var older = in("z", ingress("z", "1", "shop.example", "Prefix /login"));
        var newer = in("a", ingress("a", "2", "Shop.example", rule, "Prefix /login/form"));
        newer.getSpec().setDefaultBackend(backend("-"));
        var owners = IngressHostOwnership.of(List.of(newer, older));
        for (var path : List.of("/login", "/login/form")) {
            assertThat(service(List.of(newer, older), "shop.example", path).namespace())
                    .isEqualTo("z");
        }
        assertThat(owners.conflicts(newer)).containsExactly("shop.example");
        assertThat(owners.conflicts(older)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"shop.example", "*.example", ","})
    void aHostKeepsItsDefaultBackendAgainstOtherNamespaces(String newerHost) {
        var older = in("z", ingress("z", "1", "shop.example", "Prefix /login"));
        older.getSpec().setDefaultBackend(backend("-"));
        var newer = in("a", ingress("a", "2", newerHost, "Prefix /"));
        assertThat(found(List.of(newer, older), "shop.example", "/cart")).isEqualTo("-");
    }

    @ParameterizedTest
    @CsvSource({"shop.example, *.example", "shop.example, ", "*.example, "})
    void unmatchedPathsOfAHostStayInItsNamespace(String host, String broaderHost) {
        var other = in("a", ingress("a", "1", broaderHost, "Prefix /"));
        other.getSpec().setDefaultBackend(backend("-"));
        var owner = in("z", ingress("z", "2", host, "Prefix /login"));
        var ownDefault = in("z", ingress("y", "3", null, "Prefix /unused"));
        ownDefault.getSpec().setDefaultBackend(backend("own"));

        assertThat(decide(List.of(other, owner), "shop.example", "/cart"))
                .isInstanceOf(RoutingDecision.Reject.class);
        assertThat(found(List.of(other, owner, ownDefault), "shop.example", "/cart"))
                .isEqualTo("own");
        assertThat(found(List.of(other, owner, ownDefault), "unowned", "/cart"))
                .isIn("Prefix /", "-");
    }

    @Test
    void aHostWithOnlyACertificateIsNotServedByAnotherNamespace() {
        var owner = in("z", ingress("z", "2", "shop.example", "Prefix /"));
        owner.getSpec().setTls(List.of(new IngressTLS(List.of("*.example"), "s")));

        assertThat(decide(List.of(owner, ingress("a", "1", null, "Prefix /")), "blog.example", "/"))
                .isInstanceOf(RoutingDecision.Reject.class);
    }

    @Test
    void hostsAreSharedWithinANamespaceAndHostlessRulesByAll() {
        var all =
                List.of(
                        ingress("a", "1", "h", "Prefix /"),
                        ingress("b", "2", "h", "Prefix /api"),
                        ingress("c", "3", null, "Prefix /c"),
                        in("other", ingress("d", "4", null, "Prefix /d")));
        assertThat(found(all, "h", "/api")).isEqualTo("Prefix /api");
        assertThat(found(all, "any", "/d")).isEqualTo("Prefix /d");
        assertThat(all).flatMap(IngressHostOwnership.of(all)::conflicts).isEmpty();
    }

    @Test
    void aHostHasTheCertificateOfItsNamespace() {
        var older = in("z", ingress("z", "1", "shop.example", "Prefix /"));
        var newer = in("a", ingress("a", "2", "blog.example", "Prefix /"));
        newer.getSpec().setTls(List.of(new IngressTLS(List.of("shop.example", "*.example"), "s")));
        var owners = IngressHostOwnership.of(List.of(newer, older));
        var exact = new CertificateCandidate<>("a", "shop.example", "newer");
        var wildcard = new CertificateCandidate<>("a", "*.example", "newer");
        for (var host : List.of("shop.example", "*.example", IngressRouter.ANY)) {
            assertThat(
                            owners.certificates(
                                    List.of(
                                            new CertificateCandidate<>("z", host, "older"),
                                            exact,
                                            wildcard)))
                    .containsEntry("shop.example", "older")
                    .containsEntry("blog.example", "newer");
        }
        assertThat(owners.certificates(List.of(exact))).isEmpty();
        assertThat(owners.conflicts(newer)).containsExactly("shop.example");
    }

    private static Ingress in(String namespace, Ingress ingress) {
        ingress.getMetadata().setNamespace(namespace);
        return ingress;
    }

    private static String found(List<Ingress> ingresses, String host, String path) {
        return service(ingresses, host, path).name();
    }

    private static ObjectKey service(List<Ingress> ingresses, String host, String path) {
        return ((RoutingDecision.Forward) decide(ingresses, host, path)).serviceBackend().service();
    }

    private static RoutingDecision decide(List<Ingress> ingresses, String host, String path) {
        var request =
                new IncomingRequest(
                        "GET",
                        host,
                        path,
                        null,
                        new DefaultHttpHeaders(),
                        false,
                        InetAddress.getLoopbackAddress());
        return IngressRouter.of(
                        IngressHostOwnership.of(ingresses),
                        key -> new Secret(),
                        TrafficState.of(_ -> true),
                        (ingress, reason, message) -> {},
                        ObjectIsolation.logging("test"))
                .route(request, name -> false);
    }

    private static IngressBackend backend(String service) {
        return new IngressBackendBuilder()
                .withNewService()
                .withName(service)
                .withNewPort()
                .withNumber(80)
                .endPort()
                .endService()
                .build();
    }

    private static Ingress ingress(String name, String created, String host, String... rules) {
        var http =
                new IngressBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName(name)
                        .withCreationTimestamp(created)
                        .endMetadata()
                        .withNewSpec()
                        .addNewRule()
                        .withHost(host)
                        .withNewHttp();
        for (var rule : rules) {
            var words = rule.split(" ");
            http.addNewPath()
                    .withPathType(words[0])
                    .withPath(words[1])
                    .withBackend(backend(rule))
                    .endPath();
        }
        return http.endHttp().endRule().endSpec().build();
    }
}
