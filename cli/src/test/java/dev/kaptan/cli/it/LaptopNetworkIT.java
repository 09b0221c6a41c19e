package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Runs a cluster with Ingresses and Gateways on a host whose VPN routes 10.0.0.0/8. Nothing else
 * runs in the host's network namespace, so every socket there is the cluster's.
 */
@EnabledIf("canSimulateHosts")
@Tag("nightly")
class LaptopNetworkIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String BRIDGE = "172.30.0.1";
    private static final int FIRST_NODE_PORT = 30000;
    private static final int FIRST_EPHEMERAL_PORT = 32768;

    private static final String OBJECTS =
            """
            apiVersion: v1
            kind: Secret
            metadata: {name: damaged}
            type: kubernetes.io/tls
            stringData: {tls.crt: text, tls.key: text}
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: hello}
            spec:
              ingressClassName: kaptan
              tls: [{hosts: [hello.localhost], secretName: damaged}]
              rules:
              - host: hello.localhost
                http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: hello, port: {number: 80}}}}]}
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: Gateway
            metadata: {name: web}
            spec:
              gatewayClassName: kaptan
              listeners:
              - {name: https, port: 8443, protocol: HTTPS, tls: {certificateRefs: [{name: damaged}]}}
              - {name: http, port: 8080, protocol: HTTP}
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: {name: hello}
            spec: {parentRefs: [{name: web}], rules: [{backendRefs: [{name: hello, port: 80}]}]}
            """;

    /** The process, the socket, and the response to an anonymous request for /metrics. */
    private static final String LISTENERS =
            """
            # The API server and the kubelet API: client certificates or tokens.
            kaptan tcp 127.0.0.1 6443: https 403
            kaptan tcp bridge 6443: https 403
            kaptan tcp 127.0.0.1 10250: https 401
            kaptan tcp bridge 10250: https 401
            # The store: the handshake needs a client certificate.
            kaptan tcp 127.0.0.1 2379: no response
            # The controllers and the scheduler: tokens.
            kaptan tcp 127.0.0.1 10257: http 401
            kaptan tcp 127.0.0.1 10259: http 401
            # CRI streaming: a random URL for each stream.
            containerd tcp 127.0.0.1 ephemeral: http 404
            # The health checks of the Ingress's and the Gateway's Services: public.
            kaptan tcp 127.0.0.1 node port: http 200
            kaptan tcp bridge node port: http 200
            kaptan tcp 127.0.0.1 node port: http 200
            kaptan tcp bridge node port: http 200
            # The Ingress proxy, with HTTP and HTTPS: the user's routes.
            kaptan tcp 127.0.0.1 ephemeral: http 404
            kaptan tcp bridge ephemeral: http 404
            kaptan tcp 127.0.0.1 ephemeral: no response
            kaptan tcp bridge ephemeral: no response
            # The Gateway's two listeners: the user's routes.
            kaptan tcp 127.0.0.1 ephemeral: http 200
            kaptan tcp bridge ephemeral: http 200
            kaptan tcp 127.0.0.1 ephemeral: no response
            kaptan tcp bridge ephemeral: no response
            # Cluster DNS: public.
            kaptan tcp 127.0.0.1 ephemeral: no response
            kaptan tcp bridge ephemeral: no response
            kaptan udp 127.0.0.1 ephemeral: -
            kaptan udp bridge ephemeral: -
            # The probe of the nftables table, which only sends.
            kaptan udp 127.0.0.1 ephemeral: -
            """;

    @TempDir static Path scratch;
    private static SimulatedHost host;

    static boolean canSimulateHosts() {
        return SimulatedHost.isSupported() && ExternalTools.kubectlInstalled();
    }

    @BeforeAll
    static void start() throws IOException {
        host = new SimulatedHost("laptop", "192.0.2.1", scratch.resolve("data"));
        host.shell(
                """
                ip link add vpn0 type veth peer name vpn1
                ip link set vpn1 up
                ip link set vpn0 mtu 1300 up
                ip address add 192.0.2.1/24 dev vpn0
                ip route add 10.0.0.0/8 dev vpn0
                """);
        // Counts the DNS queries whose name starts with the label "laptop".
        var resolvConf =
                Files.writeString(scratch.resolve("resolv.conf"), "nameserver 127.0.0.53\n");
        host.shell(
                """
                mount --bind %s /etc/resolv.conf
                nft add table ip queries
                nft add chain ip queries out '{ type filter hook output priority 0; }'
                nft add rule ip queries out udp dport 53 @th,160,56 0x066c6170746f70 counter
                """
                        .formatted(resolvConf));
        host.kaptan("up", "--engine", "embedded", "--service-cidr", "10.7.0.0/20");
        host.kubectl("create", "deployment", "hello", "--image=kaptan.dev/hello:1");
        host.kubectl("expose", "deployment", "hello", "--port=80");
        var file = Files.writeString(scratch.resolve("objects.yaml"), OBJECTS).toString();
        TestCluster.eventually(
                "the Gateway API",
                TIMEOUT,
                () -> host.tryKubectl("apply", "-f", file),
                output ->
                        output.contains("httproute.gateway.networking.k8s.io/hello")
                                && output.contains("gateway.gateway.networking.k8s.io/web"));
        // The damaged Secret must not keep the Ingress or the Gateway's other listener from
        // serving.
        awaitGreeting("hello.localhost");
        awaitGreeting("localhost:8080");
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    private static void awaitGreeting(String authority) {
        TestCluster.eventually(
                authority,
                TIMEOUT,
                () -> host.httpGet(authority),
                body -> body.contains("Hello from"));
    }

    @Test
    void servicesWorkInsideTheVpnsRouteAndAfterAnotherVpnConnects() {
        var service = host.kubectl("get", "service", "hello", "-o=jsonpath={.spec.clusterIP}");
        var pod = host.kubectl("get", "pods", "-o=jsonpath={.items[0].status.podIP}");
        assertThat(service).startsWith("10.7.");
        assertThat(pod).startsWith("172.30.");
        awaitGreeting(service);

        host.shell("ip route add default dev vpn0 table 220; ip rule add lookup 220");

        TestCluster.eventually("the route to Pods", TIMEOUT, () -> !host.routesVia("vpn0", pod));
        awaitGreeting(service);
        awaitGreeting("hello.localhost");
        assertThat(host.routesVia("vpn0", "203.0.113.1")).isTrue();

        var range = host.kubectl("get", "nodes", "-o=jsonpath={.items[0].spec.podCIDR}");
        host.shell("ip route add %s dev vpn0 table 221; ip rule add lookup 221".formatted(range));

        TestCluster.eventually(
                "the route to this node's range", TIMEOUT, () -> !host.routesVia("vpn0", pod));
    }

    @Test
    void theStartDoesNotWaitForALookupOfTheHostsName() {
        assertThat(host.shell("nft list table ip queries")).contains("packets 0 ");

        host.shell("getent hosts laptop || true");
        assertThat(host.shell("nft list table ip queries")).doesNotContain("packets 0 ");
    }

    @Test
    void aDamagedCertificateIsReportedOnItsIngressAndItsGateway() {
        TestCluster.eventually(
                "the Events",
                TIMEOUT,
                () ->
                        host.kubectl(
                                "get",
                                "events",
                                "--field-selector=reason=BadCertificate",
                                "-o=jsonpath={.items[*].involvedObject.kind}"),
                kinds -> kinds.contains("Ingress") && kinds.contains("Gateway"));
    }

    @Test
    void anotherNamespacesDefaultCertificateDoesNotServeAHost() {
        var pki = scratch.resolve("data/pki");
        host.kubectl(
                "-n=kube-public",
                "create",
                "secret",
                "tls",
                "default",
                "--cert=" + pki.resolve("apiserver.crt"),
                "--key=" + pki.resolve("apiserver.key"));
        host.kubectl(
                "-n=kube-public",
                "create",
                "ingress",
                "all",
                "--class=kaptan",
                "--rule=/*=none:80,tls=default");

        TestCluster.eventually(
                "the default certificate",
                TIMEOUT,
                () -> subject("other.localhost"),
                subject -> subject.contains("apiserver"));
        assertThat(subject("hello.localhost")).contains("Kaptan Ingress Default Certificate");
        host.kubectl("-n=kube-public", "delete", "ingress", "all");
    }

    private static String subject(String name) {
        return host.shell(
                "curl -skv --noproxy '*' --max-time 5 https://%s/ 2>&1 | grep subject: || true"
                        .formatted(name));
    }

    /** A new listener fails this test. Add it here and to docs/concepts/security.md. */
    @Test
    void everyListenerIsKnownWithItsAddressAndAuthentication() {
        var expected = LISTENERS.lines().filter(line -> !line.startsWith("#")).sorted().toList();

        // Polls, because a probe's socket exists for a moment, and a node port opens later.
        Polling.await("the listeners", TIMEOUT)
                .untilAsserted(() ->
                        assertThat(
                                        host.shell("ss -Hltunp")
                                                .lines()
                                                .map(LaptopNetworkIT::describe)
                                                .sorted())
                                .containsExactlyElementsOf(expected));
    }

    /** Returns a line of {@code ss} as address, port and what a client without credentials gets. */
    private static String describe(String line) {
        var columns = line.split(" +");
        var socket = columns[4].replace("[::ffff:", "").replace("]", "");
        int port = Integer.parseInt(socket.substring(socket.lastIndexOf(':') + 1));
        var shownPort =
                port >= FIRST_EPHEMERAL_PORT
                        ? "ephemeral"
                        : port >= FIRST_NODE_PORT ? "node port" : "" + port;
        var address = socket.substring(0, socket.lastIndexOf(':')).replace(BRIDGE, "bridge");
        return "%s %s %s %s: %s"
                .formatted(
                        columns[6].split("\"")[1].replace("java", "kaptan"),
                        columns[0],
                        address,
                        shownPort,
                        columns[0].equals("tcp") ? anonymousRequest(socket) : "-");
    }

    private static String anonymousRequest(String socket) {
        var curl =
                "curl -sk --noproxy '*' --max-time 1 -o /dev/null -w '%%{http_code}'"
                        + " %s://%s/metrics || true";
        for (var scheme : new String[] {"https", "http"}) {
            var status = host.shell(curl.formatted(scheme, socket)).strip();
            if (!status.equals("000")) {
                return scheme + " " + status;
            }
        }
        return "no response";
    }
}
