package dev.kaptan.controller.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.helpers.PemBlock;
import dev.kaptan.plugin.controller.ControlLoop;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicy;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerSet;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteGroupKind;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Runs the controller with its own permissions against the API server. The expected conditions are
 * those of the Gateway API's core conformance cases.
 */
class GatewayConformanceTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String API = "gateway.networking.k8s.io/v1";
    private static final String VALID = "Accepted=True/Accepted ResolvedRefs=True/ResolvedRefs";
    private static final String CA = "caCertificateRefs: [{group: '', kind: ConfigMap, name: %s}]";

    private static SimulatedCluster cluster;

    private static int names;

    @BeforeAll
    static void start() throws Exception {
        cluster = start(GatewayController::new);
        cluster.apply(
                """
                apiVersion: v1
                kind: List
                items:
                  - {apiVersion: v1, kind: Namespace, metadata: {name: other}}
                  - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}]}}
                """);
        createIn(
                "other",
                "ReferenceGrant",
                "grant",
                "from: [{group: gateway.networking.k8s.io, kind: GRPCRoute, namespace: default}],"
                        + " to: [{group: '', kind: Service}]");
        createIn(
                "default",
                "Gateway",
                "g",
                """
                gatewayClassName: kaptan, listeners: [
                  {name: tcp, port: 53, protocol: TCP},
                {name: udp, port: 53, protocol: UDP},
                {name: http, port: 80, protocol: HTTP, hostname: '*.example.com'},
                  {name: tls, port: 443, protocol: TLS, hostname: '*.example.com', tls: {mode: Passthrough}}]
                """);
    }

    static SimulatedCluster start(Function<ManagerContext, ControlLoop> controller)
            throws Exception {
        var started = new SimulatedCluster(NOW, controller);
        await(
                started,
                () -> started.client.raw("/apis/" + API + "/gatewayclasses/kaptan"),
                Objects::nonNull);
        return started;
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTPRoute | http | a.example.com | name: a | " + VALID,
                "GRPCRoute | http | a.example.com | name: a | " + VALID,
                "TLSRoute | tls | a.example.com | name: a | " + VALID,
                "HTTPRoute | tls | a.example.com | name: a | Accepted=False/NotAllowedByListeners"
                        + " ResolvedRefs=True",
                "GRPCRoute | tls | a.example.com | name: a | Accepted=False/NotAllowedByListeners",
                "TLSRoute | http | a.example.com | name: a | Accepted=False/NotAllowedByListeners",
                "TLSRoute | none | a.example.com | name: a | Accepted=False/NoMatchingParent",
                "HTTPRoute | none | a.example.com | name: a | Accepted=False/NoMatchingParent",
                "TLSRoute | tls | a.example.org | name: a |"
                        + " Accepted=False/NoMatchingListenerHostname",
                "GRPCRoute | http | example.com | name: a |"
                        + " Accepted=False/NoMatchingListenerHostname",
                "TLSRoute | tls | a.example.com | name: none | Accepted=True/Accepted"
                        + " ResolvedRefs=False/BackendNotFound",
                "TLSRoute | tls | a.example.com | name: a, group: x.example, kind: X |"
                        + " ResolvedRefs=False/InvalidKind",
                "HTTPRoute | http | a.example.com | name: a, group: x.example, kind: X |"
                        + " ResolvedRefs=False/InvalidKind",
                "TLSRoute | tls | a.example.com | name: a, namespace: other |"
                        + " ResolvedRefs=False/RefNotPermitted",
                "HTTPRoute | http | a.example.com | name: a, namespace: other |"
                        + " ResolvedRefs=False/RefNotPermitted",
                "GRPCRoute | http | a.example.com | name: a, namespace: other |"
                        + " ResolvedRefs=False/BackendNotFound"
            })
    void routes(String kind, String listener, String host, String backend, String expected) {
        var route =
                create(
                        kind,
                        "parentRefs: [{name: g, sectionName: %s}], hostnames: [%s], rules: [{backendRefs: [{port: 80, %s}]}]"
                                .formatted(listener, host, backend));
        awaitConditions(route, "parents", expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: HTTP | HTTPRoute GRPCRoute | " + VALID,
                "protocol: TLS, tls: {mode: Passthrough} | TLSRoute | " + VALID,
                "protocol: TLS, tls: {mode: Passthrough}, allowedRoutes: {kinds: [{kind: TCPRoute},"
                        + " {kind: TLSRoute}]} | TLSRoute | ResolvedRefs=False/InvalidRouteKinds",
                "protocol: HTTP, allowedRoutes: {kinds: [{kind: InvalidRoute}]} | '' |"
                        + " ResolvedRefs=False/InvalidRouteKinds",
                "protocol: TLS, tls: {mode: Terminate, certificateRefs: [{name: s}]} | '' |"
                        + " Accepted=False/UnsupportedValue",
                "protocol: TLS, tls: {mode: Passthrough}}, {name: m, port: 1, protocol: TLS,"
                        + " hostname: b.example, tls: {certificateRefs: [{name: s}]} | '' |"
                        + " Accepted=False/ProtocolConflict",
                "protocol: TCP | TCPRoute | " + VALID,
                "protocol: UDP | UDPRoute | " + VALID,
                "protocol: TCP}, {name: m, port: 1, protocol: HTTP | TCPRoute |"
                        + " Accepted=False/ProtocolConflict",
                "protocol: x.example/other | '' | Accepted=False/UnsupportedProtocol",
                "protocol: HTTPS, tls: {certificateRefs: [{name: none}]} | HTTPRoute GRPCRoute |"
                        + " ResolvedRefs=False/InvalidCertificateRef",
                "protocol: HTTPS, tls: {certificateRefs: [{name: s, namespace: other}]} | HTTPRoute"
                        + " GRPCRoute | ResolvedRefs=False/RefNotPermitted"
            })
    void listeners(String listener, String kinds, String expected) {
        var gateway =
                create(
                        "Gateway",
                        "gatewayClassName: kaptan, listeners: [{name: l, port: 1, %s}]"
                                .formatted(listener));
        awaitConditions(gateway, "listeners", expected);
        var status =
                cluster.client
                        .resource((Gateway) gateway)
                        .get()
                        .getStatus()
                        .getListeners()
                        .getFirst();
        assertThat(
                        String.join(
                                " ",
                                status.getSupportedKinds().stream()
                                        .map(RouteGroupKind::getKind)
                                        .toList()))
                .isEqualTo(kinds);
    }

    @ParameterizedTest
    @CsvSource({
        "TCPRoute, tcp, " + VALID,
        "TCPRoute, udp, Accepted=False/NotAllowedByListeners",
        "TCPRoute, http, Accepted=False/NotAllowedByListeners",
        "UDPRoute, udp, Accepted=True/Accepted ResolvedRefs=False/BackendNotFound",
        "UDPRoute, tls, Accepted=False/NotAllowedByListeners"
    })
    void streamRoutesToATcpPort(String kind, String listener, String expected) {
        awaitConditions(
                create(
                        kind,
                        "parentRefs: [{name: g, sectionName: %s}], rules: [{backendRefs: [{name: a, port: 80}]}]"
                                .formatted(listener)),
                "parents",
                expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "from: All | other | Accepted",
                "from: Same | default | Accepted",
                "from: Same | other | NotAllowed",
                "from: None | default | NotAllowed",
                "from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: other}} |"
                        + " other | Accepted",
                "from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: other}} |"
                        + " default | NotAllowed",
                "from: Selector, selector: {matchExpressions: [{key: a, operator: Bad}]} | default"
                        + " | NotAllowed"
            })
    void aGatewayAllowsListenerSetsByNamespace(String allowed, String namespace, String reason) {
        var gateway = gatewayAllowing(allowed);
        var set = listenerSet(namespace, gateway, "{name: l, port: 81, protocol: HTTP}");
        var route =
                createIn(
                        namespace,
                        "HTTPRoute",
                        set.getMetadata().getName(),
                        "parentRefs: [{kind: ListenerSet, name: %s}]"
                                .formatted(set.getMetadata().getName()));
        boolean accepted = reason.equals("Accepted");

        awaitReason(set, reason);
        awaitConditions(route, "parents", accepted ? VALID : "Accepted=False/NoMatchingParent");
        await(
                cluster,
                () -> cluster.client.resource(gateway).get().getStatus().getAttachedListenerSets(),
                count -> Objects.equals(count, accepted ? 1 : 0));
        await(
                cluster,
                () ->
                        cluster.client
                                .services()
                                .inNamespace("default")
                                .withName("gateway-" + gateway.getMetadata().getName())
                                .get(),
                service ->
                        service != null
                                && service.getSpec().getPorts().size() == (accepted ? 2 : 1));
    }

    @Test
    void theGatewayWinsAConflictAndThenTheOldestListenerSet() {
        var gateway = gatewayAllowing("from: All");
        var listener = "{name: l, port: 80, protocol: HTTP, hostname: %s}";
        var mixed =
                listenerSet(
                        "default",
                        gateway,
                        listener.formatted("a.example") + ", {name: m, port: 80, protocol: TCP}");
        var sameHost = listenerSet("default", gateway, listener.formatted("a.example"));
        var otherHost = listenerSet("default", gateway, listener.formatted("b.example"));
        var tcp = listenerSet("default", gateway, "{name: l, port: 80, protocol: TCP}");
        var foreignSecret =
                listenerSet(
                        "other",
                        gateway,
                        "{name: l, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: s,"
                                + " namespace: default}]}}");
        create(
                "HTTPRoute",
                "parentRefs: [{kind: ListenerSet, name: %s}]"
                        .formatted(otherHost.getMetadata().getName()));

        awaitConditions(mixed, "listeners", VALID);
        awaitConditions(
                sameHost,
                "listeners",
                "Conflicted=True/HostnameConflict Programmed=False/HostnameConflict");
        awaitConditions(tcp, "listeners", "Accepted=False/ProtocolConflict");
        awaitConditions(foreignSecret, "listeners", "ResolvedRefs=False/RefNotPermitted");
        awaitReason(tcp, "ListenersNotValid");
        await(
                cluster,
                () -> cluster.client.resource(otherHost).get().getStatus().getListeners(),
                all -> !all.isEmpty() && all.getFirst().getAttachedRoutes() == 1);
        awaitConditions(gateway, "listeners", VALID);
        assertThat(cluster.client.resource(gateway).get().getStatus().getListeners())
                .singleElement()
                .extracting("attachedRoutes")
                .isEqualTo(0);
    }

    private static Gateway gatewayAllowing(String namespaces) {
        return (Gateway)
                create(
                        "Gateway",
                        "gatewayClassName: kaptan, listeners: [{name: l, port: 80, protocol: HTTP}], allowedListeners: {namespaces: {%s}}"
                                .formatted(namespaces));
    }

    private static ListenerSet listenerSet(String namespace, Gateway gateway, String listeners) {
        return (ListenerSet)
                createIn(
                        namespace,
                        "ListenerSet",
                        "o%03d".formatted(names++),
                        "parentRef: {namespace: default, name: %s}, listeners: [%s]"
                                .formatted(gateway.getMetadata().getName(), listeners));
    }

    private static void awaitReason(ListenerSet set, String reason) {
        await(
                cluster,
                () ->
                        cluster.client
                                .resource(set)
                                .get()
                                .getStatus()
                                .getConditions()
                                .getFirst()
                                .getReason(),
                reason::equals);
    }

    @Test
    void aGatewayWithTwoAddressesIsAcceptedButNotProgrammed() {
        var gateway =
                (Gateway)
                        create(
                                "Gateway",
                                "gatewayClassName: kaptan, listeners: [{name: l, port: 80,"
                                    + " protocol: HTTP}], addresses: [{value: 10.97.0.8}, {value:"
                                    + " 10.97.0.9}]");
        await(
                cluster,
                () ->
                        cluster.client.resource(gateway).get().getStatus().getConditions().stream()
                                .map(each -> each.getReason())
                                .toList(),
                List.of("Accepted", "AddressNotUsable")::equals);
    }

    @Test
    void theServiceHasAPortForEachProtocol() {
        var service = cluster.client.services().inNamespace("default").withName("gateway-g");
        await(cluster, service::get, Objects::nonNull);
        assertThat(service.get().getSpec().getPorts())
                .map(port -> port.getPort() + "/" + port.getProtocol())
                .containsExactly("53/TCP", "53/UDP", "80/TCP", "443/TCP");
    }

    @Test
    void aPolicyFollowsItsConfigMapAndItsRoute() throws Exception {
        var route = routeToNewService("changing");
        var policy = policy("changing", "", CA.formatted("late"));
        var invalid =
                "Accepted=False/NoValidCACertificate ResolvedRefs=False/InvalidCACertificateRef";
        awaitConditions(policy, "ancestors", invalid);

        var configMap =
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("late")
                        .endMetadata();
        cluster.client.resource(configMap.addToData("ca.crt", certificate()).build()).create();
        awaitConditions(policy, "ancestors", VALID);
        cluster.client.resource(configMap.addToData("ca.crt", "malformed").build()).update();
        awaitConditions(policy, "ancestors", invalid);

        var deleted = cluster.client.resource(route).delete();
        await(
                cluster,
                () -> cluster.client.resource((BackendTLSPolicy) policy).get(),
                each -> each.getStatus() == null);
    }

    @Test
    void onlyTheOldestPolicyForATargetIsAccepted() {
        routeToNewService("shared");
        var system = "wellKnownCACertificates: System";
        awaitConditions(policy("shared", "", system), "ancestors", VALID);
        awaitConditions(policy("shared", "", system), "ancestors", "Accepted=False/Conflicted");
        awaitConditions(policy("shared", ", sectionName: https", system), "ancestors", VALID);
        awaitConditions(
                policy("shared", ", sectionName: https", system),
                "ancestors",
                "Accepted=False/Conflicted");
        awaitConditions(
                policy("shared", ", sectionName: none", system),
                "ancestors",
                "Accepted=False/TargetNotFound");
    }

    @Test
    void aPolicyNeedsItsCertificatesInAConfigMap() {
        routeToNewService("kind");
        awaitConditions(
                policy("kind", "", "caCertificateRefs: [{group: x.example, kind: X, name: ca}]"),
                "ancestors",
                "Accepted=False/NoValidCACertificate ResolvedRefs=False/InvalidKind");
    }

    /** Returns any valid certificate. */
    private static String certificate() throws Exception {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        var authority = ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()[0];
        return PemBlock.of(PemBlock.CERTIFICATE, authority.getEncoded()).text();
    }

    private static HasMetadata routeToNewService(String name) {
        cluster.apply(
                "apiVersion: v1\nkind: Service\nmetadata: {name: %s}\nspec: {ports: [{name: https, port: 443}]}"
                        .formatted(name));
        return create(
                "HTTPRoute",
                "parentRefs: [{name: g}], rules: [{backendRefs: [{name: %s, port: 443}]}]"
                        .formatted(name));
    }

    private static HasMetadata policy(String service, String section, String validation) {
        return create(
                "BackendTLSPolicy",
                "targetRefs: [{group: '', kind: Service, name: %s%s}], validation: {hostname: a.example, %s}"
                        .formatted(service, section, validation));
    }

    private static HasMetadata create(String kind, String spec) {
        return createIn("default", kind, "o%03d".formatted(names++), spec);
    }

    private static HasMetadata createIn(String namespace, String kind, String name, String spec) {
        return cluster.client.resource(manifest(namespace, kind, name, spec)).create();
    }

    static String manifest(String namespace, String kind, String name, String spec) {
        return "apiVersion: %s\nkind: %s\nmetadata: {namespace: %s, name: %s}\nspec: {%s}"
                .formatted(API, kind, namespace, name, spec.replace('\n', ' '));
    }

    /** Waits for the conditions of the first entry in a list of the object's status. */
    private static void awaitConditions(HasMetadata object, String list, String expected) {
        await(
                cluster,
                () -> conditions(cluster.client.resource(object).get(), list),
                found -> found.contains(expected));
    }

    private static String conditions(HasMetadata object, String list) {
        var generic =
                cluster.client
                        .getKubernetesSerialization()
                        .convertValue(object, GenericKubernetesResource.class);
        List<Map<String, List<Map<String, Object>>>> entries = generic.get("status", list);
        return entries == null || entries.isEmpty()
                ? ""
                : entries.getFirst().get("conditions").stream()
                        .filter(each ->
                                ((Number) each.get("observedGeneration")).longValue()
                                        == object.getMetadata().getGeneration())
                        .map(each ->
                                "%s=%s/%s"
                                        .formatted(
                                                each.get("type"),
                                                each.get("status"),
                                                each.get("reason")))
                        .collect(Collectors.joining(" "));
    }

    /** Advances the clock while it waits, because the controller retries after delays. */
    static <T> void await(SimulatedCluster in, Callable<T> probe, Predicate<T> condition) {
        in.eventually(
                "the controller",
                () -> {
                    in.clock.advance(Duration.ofSeconds(1));
                    return probe.call();
                },
                condition);
    }
}
