package dev.kaptan.agent.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.ingress.IngressProxy;
import dev.kaptan.network.policy.NetworkPolicyRuleSource;
import dev.kaptan.network.proxy.HostProxyEndpoint;
import dev.kaptan.network.proxy.NftElementClaim;
import dev.kaptan.network.proxy.NftRuleSource;
import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.network.route.PodRouteController;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.ingress.IngressClasses;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClassBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Tests the network controllers against a fake host that records commands without running them. */
@Timeout(300)
@Tag("integration")
class HostNetworkTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Node OTHER = node("other", "198.18.1.0/24", "192.0.2.2");

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ControllerFactory controllers =
            new ControllerFactory(meters, InstantSource.system(), "test");
    private final RecordingHost host = new RecordingHost();
    private TestApiServer api;
    private SharedInformers informers;
    private ServiceProxy proxy;
    private final Set<String> rejected = ConcurrentHashMap.newKeySet();

    private static final class RecordingHost implements PrivilegedHostAccess {
        private final List<String> programs = new CopyOnWriteArrayList<>();
        private final List<String> scripts = new CopyOnWriteArrayList<>();
        private volatile boolean succeeds = true;

        @Override
        public String runNft(String script) {
            scripts.add(script);
            return "";
        }

        @Override
        public String output(List<String> command) {
            programs.add(command.getFirst());
            return succeeds ? "" : null;
        }

        @Override
        public void setKernelFlag(Path file, boolean on) {}
    }

    @BeforeEach
    void start() {
        api = new TestApiServer();
        informers = new SharedInformers(api.client, SkippedObjectListener.toLog());
        var settings =
                new ProxySettings(
                        "test", "198.18.0.0/16", "10.96.0.0/16", null, Set.of("n"), null, true);
        proxy =
                ServiceProxy.on(
                        host,
                        mark -> {},
                        settings,
                        informers,
                        controllers,
                        NftRuleSource.NONE,
                        () -> "",
                        new WarningEventReporter(
                                (object, reason, message) ->
                                        rejected.add(
                                                object.getMetadata().getName() + ": " + message),
                                InstantSource.system()));
    }

    @AfterEach
    void stop() {
        proxy.close();
        controllers.close();
        informers.close();
        api.close();
    }

    /** Each check would run programs on the host while a Pod waits. */
    @Test
    void ruleSyncSkipsTheEngineFirewallIfItWasJustChecked() throws Exception {
        proxy.start();
        informers.start();
        Polling.await(TIMEOUT).until(proxy::awaitWorking);
        assertThat(host.programs).contains("iptables");
        host.programs.clear();
        for (int i = 0; i < 5; i++) {
            assertThat(proxy.awaitSync()).isTrue();
        }
        assertThat(host.programs).isEmpty();
        // the name that kube-proxy dashboards query
        assertThat(meters.get("kubeproxy.sync.proxy.rules.duration").timer().count())
                .isGreaterThanOrEqualTo(5);
    }

    @Test
    void anInvalidServiceDoesNotBlockOthers() throws Exception {
        api.storeUnchecked(service("odd").build());
        api.create(
                service("ordinary")
                        .withNewSpec()
                        .withClusterIP("10.96.0.7")
                        .addNewPort()
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build());
        proxy.start();
        informers.start();
        Polling.await(TIMEOUT)
                .until(() ->
                        host.scripts.stream().anyMatch(script -> script.contains("10.96.0.7")));
    }

    /** A tenant that may write Services must not be able to intercept the traffic of others. */
    @Test
    void rejectsAnotherServicesAddressAndRecordsAnEvent() throws Exception {
        api.storeUnchecked(
                external("a-tenant", "10.96.0.8", "10.96.0.7", "127.0.0.1", "192.0.2.9"));
        api.create(
                new EndpointSliceBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("more-servers")
                        .addToLabels("kubernetes.io/service-name", "kubernetes")
                        .endMetadata()
                        .withAddressType("IPv4")
                        .addNewEndpoint()
                        .withAddresses("192.0.2.9")
                        .endEndpoint()
                        .addNewPort()
                        .withName("https")
                        .withPort(5431)
                        .endPort()
                        .build());
        api.create(external("dns", "10.96.0.7"));
        api.create(external("honest", "10.96.0.9", "192.0.2.1"));
        proxy.start();
        informers.start();
        Polling.await(TIMEOUT)
                .until(() ->
                        rejected.size() == 3
                                && host.scripts.stream()
                                        .anyMatch(script -> script.contains("192.0.2.1 . tcp")));
        assertThat(host.scripts).noneMatch(script -> script.contains("127.0.0.1 . tcp . 5431"));
        assertThat(rejected)
                .containsExactlyInAnyOrder(
                        "a-tenant: tcp port 5431 of 192.0.2.9 is not routed to this Service:"
                                + " default/kubernetes already uses it",
                        "a-tenant: the external address 10.96.0.7 is not routed to this Service: it"
                                + " is reserved for the cluster or local to each host",
                        "a-tenant: the external address 127.0.0.1 is not routed to this Service: it"
                                + " is reserved for the cluster or local to each host");
    }

    @Test
    void aProxyTakesAPortOfLocalhostOnceAProgramHasClosedIt() throws Exception {
        int port;
        try (var program = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            port = program.getLocalPort();
            var gateway = external("gateway", "10.96.0.7");
            gateway.getSpec().getPorts().getFirst().setPort(port);
            proxy.serve(ObjectKey.of(api.create(gateway)), new HostProxyEndpoint(Map.of(port, 1)));
            proxy.start();
            informers.start();
            Polling.await(TIMEOUT).until(() -> !rejected.isEmpty() && proxy.hasWritten());
            assertThat(rejected).singleElement().asString().endsWith("program listens there");
        }
        var rule = "127.0.0.1 . tcp . " + port + " : goto";
        assertThat(host.scripts).noneMatch(script -> script.contains(rule));
        proxy.checkHost(List.of());
        Polling.await(TIMEOUT)
                .until(() -> host.scripts.stream().anyMatch(script -> script.contains(rule)));
    }

    private static Service external(String name, String address, String... others) {
        return service(name)
                .withNewSpec()
                .withClusterIP(address)
                .withExternalIPs(others)
                .addNewPort()
                .withPort(5431)
                .endPort()
                .endSpec()
                .build();
    }

    @Test
    void recordsAnEventForAnIngressWithMissingBackends() throws Exception {
        api.create(ingressClass());
        api.create(external("web", "10.96.0.7"));
        BlockingQueue<Event> reported = new LinkedBlockingQueue<>();
        try (var events = events(reported);
                var ingresses =
                        new IngressProxy(
                                informers, null, controllers, events, proxy, (_, _, _) -> true)) {
            ingresses.start();
            informers.start();
            api.create(ingressFor("web", 80));
            assertThat(next(reported))
                    .isEqualTo("BadBackend: the Service default/web has no port 80");
            api.client.resource(ingressFor("later", 5431)).update();
            assertThat(next(reported))
                    .isEqualTo("BadBackend: the Service default/later does not exist");
            api.client.resource(ingressFor("web", 5431)).update();
            api.client.resource(ingressFor("other", 5431)).update();
            assertThat(next(reported))
                    .isEqualTo("BadBackend: the Service default/other does not exist");
            api.create(
                    service("away")
                            .withNewSpec()
                            .withType("ExternalName")
                            .withExternalName("a.example")
                            .endSpec()
                            .build());
            api.client.resource(ingressFor("away", 80)).update();
            assertThat(next(reported)).endsWith("kaptan.dev/external-name-backends=true");
        }
    }

    private static String next(BlockingQueue<Event> reported) throws InterruptedException {
        var event = reported.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return event == null ? "nothing" : event.getReason() + ": " + event.getMessage();
    }

    private static Ingress ingressFor(String service, int port) {
        return new IngressBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("i")
                .endMetadata()
                .withNewSpec()
                .withIngressClassName("c")
                .withNewDefaultBackend()
                .withNewService()
                .withName(service)
                .withNewPort()
                .withNumber(port)
                .endPort()
                .endService()
                .endDefaultBackend()
                .endSpec()
                .build();
    }

    /** A restarting firewall silently removes all other rules. */
    @Test
    void restoresRulesForOtherHostsAfterExternalRemoval() throws Exception {
        add(OTHER);
        try (var events = events(new LinkedBlockingQueue<>());
                var routes = routes(events)) {
            routes.start();
            informers.start();
            Polling.await(TIMEOUT).until(this::hasRouteToOtherHost);
            host.scripts.clear();
            api.client.nodes().withName("other").edit(HostNetworkTest::cordoned);
            Polling.await(TIMEOUT).until(this::hasRouteToOtherHost);
        }
    }

    private PodRouteController routes(EventRecorder events) {
        return new PodRouteController(
                host, "test", "198.18.0.0/16", Set.of("n"), informers, controllers, events);
    }

    /** The cluster's operator may not have easy access to the host's log. */
    @Test
    void nodeReportsWhichHostsItCannotReach() throws Exception {
        host.succeeds = false;
        add(node("n", "198.18.0.0/24", "192.0.2.1"));
        add(OTHER);
        BlockingQueue<Event> reported = new LinkedBlockingQueue<>();
        try (var events = events(reported);
                var routes = routes(events)) {
            routes.start();
            informers.start();
            var event = reported.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertThat(event).isNotNull();
            assertThat(event.getInvolvedObject().getName()).isEqualTo("n");
            assertThat(event.getMessage()).contains("192.0.2.2", "--pod-network");
        }
    }

    private boolean hasRouteToOtherHost() {
        return host.scripts.stream().anyMatch(script -> script.contains("192.0.2.2"));
    }

    private void add(Node node) {
        api.create(node);
        api.updateStatus(node);
    }

    private static Node cordoned(Node node) {
        return new NodeBuilder(node).editSpec().withUnschedulable(true).endSpec().build();
    }

    private static Node node(String name, String range, String address) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withPodCIDR(range)
                .withPodCIDRs(range)
                .endSpec()
                .withNewStatus()
                .addNewAddress(address, "InternalIP")
                .endStatus()
                .build();
    }

    private static ServiceBuilder service(String name) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata();
    }

    /** The informer cache shows a change before handlers are notified. */
    @Test
    void removesTheLastPolicysRulesWheneverItsDeletionIsNoticed() throws Exception {
        var policies =
                new NetworkPolicyRuleSource(
                        informers,
                        () -> informers,
                        new ProxySettings(
                                "test",
                                "198.18.0.0/16",
                                "10.96.0.0/16",
                                null,
                                Set.of(AgentUnderTest.NODE),
                                null,
                                true),
                        (_, _, _) -> {},
                        InstantSource.system());
        assertThat(policies.allows("198.18.0.7", 80, "default"))
                .as("before the first sync")
                .isFalse();
        Map<String, List<NftElementClaim>> claims = new ConcurrentHashMap<>();
        informers
                .of(NetworkPolicy.class)
                .handle(
                        InformerEventHandler.onAny(
                                policy -> claims.putAll(policies.drainChanges())));
        policies.start(() -> {});
        api.create(TestPods.bound("p", "busybox:1.36"));
        api.updateStatus(
                new PodBuilder(api.pod("p"))
                        .editStatus()
                        .withPodIP("198.18.0.7")
                        .withPodIPs(new PodIP("198.18.0.7"))
                        .endStatus()
                        .build());
        api.create(
                new NetworkPolicyBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("closed")
                        .endMetadata()
                        .withNewSpec()
                        .withNewPodSelector()
                        .endPodSelector()
                        .endSpec()
                        .build());
        informers.start();
        Polling.await(TIMEOUT).until(() -> hasRules(policies, claims));
        api.client.network().v1().networkPolicies().inNamespace("default").delete();
        Polling.await(TIMEOUT).until(() -> !hasRules(policies, claims));
    }

    private static boolean hasRules(
            NetworkPolicyRuleSource policies, Map<String, List<NftElementClaim>> claims) {
        if (policies.ready()) {
            claims.putAll(policies.drainChanges());
        }
        return claims.values().stream().anyMatch(some -> !some.isEmpty());
    }

    @Test
    void reportsErrorsAgainForARecreatedIngress() throws Exception {
        api.create(ingressClass());
        api.create(external("web", "10.96.0.7"));
        BlockingQueue<Event> reported = new LinkedBlockingQueue<>();
        try (var events = events(reported);
                var ingresses =
                        new IngressProxy(
                                informers, null, controllers, events, proxy, (_, _, _) -> true)) {
            ingresses.start();
            informers.start();
            for (int i = 0; i < 2; i++) {
                var created = api.create(withCertificate());
                var event = reported.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                assertThat(event).as("event " + i).isNotNull();
                assertThat(event.getReason()).isEqualTo("BadCertificate");
                assertThat(event.getInvolvedObject().getUid())
                        .isEqualTo(created.getMetadata().getUid());
                api.client.resource(created).delete();
            }
        }
    }

    private static IngressClass ingressClass() {
        return new IngressClassBuilder()
                .withNewMetadata()
                .withName("c")
                .endMetadata()
                .withNewSpec()
                .withController(IngressClasses.CONTROLLER)
                .endSpec()
                .build();
    }

    private EventRecorder events(BlockingQueue<Event> reported) {
        var sink =
                new EventSink() {
                    @Override
                    public void create(Event event) {
                        reported.add(event);
                    }

                    @Override
                    public void repeat(Event event) {}
                };
        return new EventRecorder(sink, "test", "n", InstantSource.system(), meters);
    }

    private static Ingress withCertificate() {
        return new IngressBuilder(ingressFor("web", 5431))
                .editSpec()
                .addNewTl()
                .withSecretName("none")
                .endTl()
                .endSpec()
                .build();
    }
}
