package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Real Pods have working addresses in each IP family of their cluster. */
@NeedsEngine
@EnabledIf("dev.kaptan.cli.it.NodeJoinIT#canSimulateHosts")
@Tag("nightly")
class DualStackIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String ROUTE_TO_DEFAULT_NODE_RANGE = "fd00:10:243:c8::/64 dev lan";

    private static final String WORKLOAD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: web, labels: {app: web}}
            spec:
              nodeName: %s
              terminationGracePeriodSeconds: 0
              containers:
              - name: web
                image: busybox:1.36
                command: [sh, -c, "echo served >/tmp/index.html; exec httpd -f -h /tmp"]
                env: [{name: IPS, valueFrom: {fieldRef: {fieldPath: status.podIPs}}}]
                ports: [{containerPort: 80, hostPort: 8080}]
                readinessProbe: {httpGet: {port: 80}, periodSeconds: 1, timeoutSeconds: 30}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: client}
            spec:
              nodeName: node-1
              terminationGracePeriodSeconds: 0
              containers: [{name: client, image: "busybox:1.36", command: [sleep, "3600"]}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {type: LoadBalancer, ipFamilyPolicy: PreferDualStack, selector: {app: web}, ports: [{port: 80}]}
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: web}
            spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}
            """;

    private static final String POLICY =
            """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: web}
            spec:
              podSelector: {matchLabels: {app: web}}
              ingress: [{from: [{podSelector: {matchLabels: {trusted: "yes"}}}]}]
            """;

    @TempDir Path scratch;

    @Test
    void dualStack() throws IOException {
        onEmbeddedEngine("dual", IpFamily.IPV4, IpFamily.IPV6);
    }

    @Test
    void ipv6Only() throws IOException {
        onEmbeddedEngine("ipv6", IpFamily.IPV6);
    }

    private void onEmbeddedEngine(String option, IpFamily... families) throws IOException {
        try (var host = host("laptop", "192.0.2.1");
                var network = new SimulatedRouter()) {
            host.plugInto(network);
            host.shell("ip route add " + ROUTE_TO_DEFAULT_NODE_RANGE);
            host.kaptan("up", "--engine=embedded", "--nodes=2", "--ip-family=" + option);
            assertThat(host.shell("ip address")).contains("fd00:10:243:c9::1/64");
            host.shell("ip route delete " + ROUTE_TO_DEFAULT_NODE_RANGE);
            host.kaptan("image", "load", SimulatedHost.saveBusybox(scratch));
            carriesTraffic(host, "node-2", families);
            assertThat(host.shell("sysctl -n net.ipv6.conf.lan.accept_ra")).startsWith("2");
            resetLeavesNothing(host);
        }
    }

    @Test
    void dualStackOnDocker() throws IOException {
        var socket = "unix://" + scratch.resolve("docker.sock");
        var daemon = "mount -t tmpfs tmpfs /run && exec dockerd -H " + socket;
        try (var host = host("laptop", "192.0.2.1");
                var network = new SimulatedRouter();
                var docker = host.startShell(daemon + " 2>&1")) {
            host.plugInto(network);
            docker.awaitOutput("API listen on", TIMEOUT);
            host.shell(
                    "docker -H %s load -i %s"
                            .formatted(socket, SimulatedHost.saveBusybox(scratch)));
            try {
                host.kaptan("up", "--engine=" + socket, "--ip-family=dual");
                carriesTraffic(host, "node-1", IpFamily.values());
                resetLeavesNothing(host);
            } finally {
                host.tryKaptan("reset"); // while Docker runs
            }
        }
    }

    @Test
    void dualStackOnTwoHosts() throws IOException {
        try (var first = host("first", "192.0.2.1");
                var second = host("second", "192.0.2.2")) {
            first.wireTo(second);
            first.shell("ip address add 2001:db8::1/64 dev lan nodad");
            first.kaptan(
                    "up",
                    "--engine=embedded",
                    "--ip-family=dual",
                    "--apiserver-advertise-address=" + first.address());
            var command = first.kaptan("token", "create");
            assertThat(second.tryJoin(command, "--token", "--engine=embedded").toString())
                    .contains("needs an IPv6 address");

            second.shell("ip address add 2001:db8::2/64 dev lan nodad");
            second.tryJoin(command, "--token", "--engine=embedded").orThrow();
            first.kaptan("image", "load", SimulatedHost.saveBusybox(scratch));
            second.kaptan("image", "load", SimulatedHost.saveBusybox(scratch));
            carriesTraffic(first, "second", IpFamily.values());
            resetLeavesNothing(second);
        }
    }

    private void carriesTraffic(SimulatedHost host, String node, IpFamily... families)
            throws IOException {
        host.apply(WORKLOAD.formatted(node));
        host.plainKubectl("wait", "--for=condition=Ready", "pod", "--all", "--timeout=3m")
                .orThrow();
        var pod = addresses(host, "pod/web", "status.podIPs[*].ip", families);
        var service = addresses(host, "service/web", "spec.clusterIPs[*]", families);
        var balancer =
                addresses(host, "service/web", "status.loadBalancer.ingress[*].ip", families);
        var nodes = addresses(host, "pod/web", "status.hostIPs[*].ip", families);

        assertThat(
                        host.plainKubectl(
                                        "exec",
                                        "web",
                                        "--",
                                        "sh",
                                        "-c",
                                        "echo $IPS; cat /etc/hosts")
                                .orThrow())
                .startsWith(String.join(",", pod))
                .contains(pod.stream().map(ip -> ip + "\tweb").toList());
        var ingress = addresses(host, "ingress/web", "status.loadBalancer.ingress[*].ip", families);
        Stream.of(pod, service, balancer, ingress)
                .forEach(each -> requests(host, each, 80, "served"));
        requests(host, nodes, 8080, "served");
        inClient(host, "nslookup web.default.svc.cluster.local", service);
        inClient(
                host,
                "nc -w 2 kubernetes.default 443 </dev/null && echo reached",
                List.of("reached"));

        host.apply(POLICY);
        requests(host, pod, 80, "failed");
        host.plainKubectl("label", "pod", "client", "trusted=yes").orThrow();
        requests(host, pod, 80, "served");
    }

    private static List<String> addresses(
            SimulatedHost host, String object, String path, IpFamily... families) {
        var found =
                TestCluster.eventually(
                        path,
                        TIMEOUT,
                        () ->
                                host.plainKubectl("get", object, "-o=jsonpath={." + path + "}")
                                        .orThrow(),
                        text -> !text.isEmpty());
        var addresses = List.of(found.split(" "));
        assertThat(addresses).map(IpFamily::of).containsExactly(families);
        return addresses;
    }

    private static void requests(SimulatedHost host, List<String> ips, int port, String result) {
        var servers = ips.stream().map(ip -> IpAddress.withPort(ip, port)).toList();
        inClient(
                host,
                "for s in %s; do echo $s $(timeout 2 wget -qO- http://$s || echo failed); done"
                        .formatted(String.join(" ", servers)),
                servers.stream().map(each -> each + " " + result).toList());
    }

    private static void inClient(SimulatedHost host, String script, List<String> expected) {
        TestCluster.eventually(
                expected.toString(),
                TIMEOUT,
                () -> host.plainKubectl("exec", "client", "--", "sh", "-fc", script).output(),
                output -> expected.stream().allMatch(output::contains));
    }

    private static void resetLeavesNothing(SimulatedHost host) {
        host.kaptan("reset");
        assertThat(host.shell("nft list ruleset; ip6tables-save; ip -6 route; ip -6 rule"))
                .doesNotContain("fd00:", "kaptan", "CNI-");
    }

    private SimulatedHost host(String name, String address) {
        return new SimulatedHost(name, address, scratch.resolve(name));
    }
}
