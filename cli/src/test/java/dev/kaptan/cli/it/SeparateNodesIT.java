package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The nodes of {@code --nodes} on the embedded engine are separate hosts to the network. */
@NeedsEngine
@EnabledIf("dev.kaptan.cli.it.NodeJoinIT#canSimulateHosts")
@Tag("nightly")
class SeparateNodesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String FIRST = "10.243.200.1";
    private static final String SECOND = "10.243.200.2";

    /** Each responds with its hostname, and logs its clients' addresses. */
    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: %1$s-%2$d, labels: {app: %1$s, pod: %1$s-%2$d}}
            spec:
              nodeName: node-%2$d
              hostNetwork: %3$b
              terminationGracePeriodSeconds: 0
              containers:
              - name: web
                image: busybox:1.36
                command: [sh, -c, "cd /tmp; hostname >index.html; exec httpd -fv -p %4$d 2>clients"]
                ports: [{containerPort: %4$d, hostPort: %4$d}]
                readinessProbe: {httpGet: {port: %4$d}, periodSeconds: 1, timeoutSeconds: 30}
            ---
            """;

    private static final String SERVICES =
            """
            apiVersion: v1
            kind: Service
            metadata: {name: local}
            spec:
              type: NodePort
              internalTrafficPolicy: Local
              externalTrafficPolicy: Local
              selector: {pod: web-2}
              ports: [{port: 8080, nodePort: 30001}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {type: NodePort, selector: {pod: web-2}, ports: [{port: 8080, nodePort: 30002}]}
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: web}
            spec: {defaultBackend: {service: {name: web, port: {number: 8080}}}}
            """;

    private static final String POLICY =
            """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: only-ingress}
            spec:
              podSelector: {matchLabels: {pod: web-2}}
              ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]}]
            """;

    @TempDir Path scratch;

    @Test
    void eachNodeHasItsOwnNetwork() throws IOException {
        try (var host = new SimulatedHost("laptop", "192.0.2.1", scratch.resolve("laptop"));
                var neighbor =
                        new SimulatedHost("neighbor", "192.0.2.2", scratch.resolve("neighbor"));
                var _ = startStubResolver(host)) {
            host.wireTo(neighbor);
            start(host);

            hasTwoStacks(host);
            inPod(
                    host,
                    "agent-2",
                    "xargs -0 -n1 </proc/1/environ | grep HOSTNAME",
                    "HOSTNAME=node-2");
            inPod(host, "agent-2", "cat /etc/hostname", "node-2");
            inPod(host, "agent-2", "nslookup -type=a printer.example", "192.0.2.77");
            inPod(host, "agent-2", "hostname -i", SECOND);
            inPod(host, "web-1", get("node-2:9100"), "node-2");
            inPod(host, "web-2", "nslookup -type=a host.kaptan.internal", FIRST);
            try (var _ =
                    host.startShell(
                            "exec kubectl --kubeconfig %s/kubeconfig port-forward agent-2 9999:9100"
                                    .formatted(host.dataDirectory()))) {
                onHost(host, "127.0.0.1:9999", "node-2");
            }

            inPod(host, "web-2", get("local:8080"), "web-2");
            inPod(host, "web-1", get("local:8080"), "failed");
            onHost(host, SECOND + ":30001", "web-2");
            inPod(host, "agent-2", get(FIRST + ":30002"), "web-2");
            inPod(host, "agent-2", get(FIRST + ":30001"), "failed");
            inPod(host, "web-1", get("web:8080"), "web-2");
            var client =
                    host.plainKubectl("get", "pod", "web-1", "-o=jsonpath={.status.podIP}")
                            .orThrow();
            inPod(host, "web-2", "cat /tmp/clients", client);

            // The neighbor routes through the host, which serves it the same port and forwards
            // nothing.
            assertThat(neighbor.httpGet(host.address() + ":9100")).contains("node-1");
            assertThat(
                            neighbor.shell(
                                    "curl -s -m 1 --retry 2 --retry-delay 1 "
                                            + SECOND
                                            + ":9100 || echo exit $?"))
                    .contains("exit 28");
            onHost(host, SECOND + ":9100", "node-2");
            neighbor.shell("ip route delete default"); // it now reaches only its own subnet
            inPod(host, "web-2", "timeout 2 wget http://192.0.2.2:1 2>&1", "refused");

            host.apply(POLICY);
            inPod(host, "web-1", get("web:8080"), "failed");
            inPod(host, "web-1", get(FIRST + ":30002"), "failed");
            onHost(host, "127.0.0.1", "web-2");

            assertThat(host.shell("ip rule")).as("without a VPN").doesNotContain("10.244.");

            host.kaptan("reset");
            assertThat(agents(host)).isEmpty();
            // The kernel removes the links of a namespace in the background.
            TestCluster.eventually(
                    "a clean host",
                    TIMEOUT,
                    () -> host.shell("nft list ruleset; ip link; ip route; ip rule; ls /var/lib"),
                    left -> Stream.of("kaptan", "veth", "10.243.").noneMatch(left::contains));
        }
    }

    @Test
    void theNodesSurviveKillsAndChangesOfTheirNetwork() throws IOException {
        try (var host = new SimulatedHost("laptop", "192.0.2.1", scratch.resolve("laptop"));
                var network = new SimulatedRouter()) {
            host.plugInto(network);
            start(host);
            for (boolean parent : List.of(false, true)) {
                var agent = agents(host).getFirst();
                (parent ? agent.parent().orElseThrow() : agent).destroyForcibly();
                TestCluster.eventually(
                        "a new agent",
                        TIMEOUT,
                        () -> agents(host),
                        all -> all.size() == 1 && !all.contains(agent));
                inPod(host, "web-2", get("web:8080"), "web-2");
            }
            host.kaptan("up");
            host.kaptan("pause");
            assertThat(Path.of("/proc/" + agents(host).getFirst().pid(), "status"))
                    .content()
                    .contains("(stopped)");
            host.kaptan("resume");
            assertThat(host.plainKubectl("get", "pods", "-o=jsonpath={..restartCount}").orThrow())
                    .isEqualTo("0 0 0 0");

            host.plainKubectl("delete", "pod", "web-1", "agent-1")
                    .orThrow(); // their ports would collide
            host.kaptan("restart", "--apiserver-advertise-address=" + host.address());
            onHost(host, "127.0.0.2:8080", "web-2");
            inPod(host, "web-2", get("web:8080"), "web-2");

            host.kaptan("restart", "--apiserver-advertise-address=none");
            host.apply(pods(1));
            hasTwoStacks(host);

            host.kaptan("down");
            assertThat(host.shell("ip address")).doesNotContain("veth", FIRST);
            host.kaptan("up");
            hasTwoStacks(host);

            host.plainKubectl("delete", "pod", "web-2", "agent-2").orThrow();
            host.kaptan("restart", "--nodes=1");
            assertThat(host.shell("ip address; nft list ruleset")).doesNotContain("10.243.");
            inPod(
                    host,
                    "web-1",
                    "nc -w 2 kubernetes.default 443 </dev/null && echo reached",
                    "reached");
        }
    }

    /** Like systemd-resolved, it listens on the host's loopback. */
    private ExternalCommand.BackgroundProcess startStubResolver(SimulatedHost host)
            throws IOException {
        var config =
                Files.writeString(
                        scratch.resolve("Corefile"),
                        ". {\nbind 127.0.0.53\nhosts {\n192.0.2.77 printer.example\n}\n}\n");
        host.shell(
                "mount --bind %s /etc/resolv.conf"
                        .formatted(
                                Files.writeString(
                                        scratch.resolve("resolv.conf"),
                                        "nameserver 127.0.0.53\n")));
        return host.startShell(
                "exec ${KAPTAN_COREDNS:-/usr/local/lib/kaptan-test/coredns}/bin/coredns -conf "
                        + config);
    }

    private void start(SimulatedHost host) throws IOException {
        // The two nodes fill the Pod CIDR.
        assertThat(host.kaptan("up", "--engine=embedded", "--nodes=2", "--pod-cidr=10.244.0.0/23"))
                .contains("2 of 2 nodes ready");
        host.kaptan("image", "load", SimulatedHost.saveBusybox(scratch));
        host.apply(pods(1) + pods(2) + SERVICES);
        host.plainKubectl("wait", "--for=condition=Ready", "pod", "--all", "--timeout=3m")
                .orThrow();
    }

    private static String pods(int node) {
        return POD.formatted("agent", node, true, 9100) + POD.formatted("web", node, false, 8080);
    }

    private static void hasTwoStacks(SimulatedHost host) {
        onHost(host, FIRST + ":9100", "node-1");
        onHost(host, SECOND + ":9100", "node-2");
        inPod(host, "web-2", get(FIRST + ":8080"), "web-1");
        inPod(host, "web-1", get(SECOND + ":8080"), "web-2");
        onHost(host, "127.0.0.1:30002", "web-2");
    }

    private static List<ProcessHandle> agents(SimulatedHost host) {
        return ProcessHandle.allProcesses()
                .filter(each ->
                        each.info()
                                .commandLine()
                                .orElse("")
                                .contains("run-local-node --data-dir " + host.dataDirectory()))
                .toList();
    }

    private static String get(String server) {
        return "timeout 2 wget -qO- http://" + server + " || echo failed";
    }

    private static void onHost(SimulatedHost host, String server, String expected) {
        TestCluster.eventually(
                server + " responds " + expected,
                TIMEOUT,
                () -> host.httpGet(server),
                body -> body.strip().equals(expected));
    }

    private static void inPod(SimulatedHost host, String pod, String script, String expected) {
        TestCluster.eventually(
                script + " prints " + expected,
                TIMEOUT,
                () -> host.plainKubectl("exec", pod, "--", "sh", "-c", script).output(),
                output -> output.contains(expected));
    }
}
