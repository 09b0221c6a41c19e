package dev.kaptan.cli.it;

import static dev.kaptan.cli.cluster.TestCluster.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Map;

/** Tests Services, Ingresses and NetworkPolicies between the host and real Pods. */
@NeedsEngine
@Tag("nightly")
class NetworkIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @AutoClose private static LaunchedCluster cluster;

    @BeforeAll
    static void start() {
        cluster = LaunchedCluster.on(StoreBackend.chosen(), Map.of(), 2);
    }

    @AfterEach
    void removeEverything() {
        cluster.get("delete", "deployments,pods", "--all", "--grace-period=1", "--timeout=90s");
    }

    @Test
    void aServiceIsReachableFromTheHostAndByNameFromPods() {
        cluster.get("create", "deployment", "web", "--image=kaptan.dev/hello:1", "--replicas=2");
        cluster.get("expose", "deployment", "web", "--port=80", "--type=LoadBalancer");
        try {
            var balancer = loadBalancerIp("service");
            eventually(
                    "the page is shown",
                    TIMEOUT,
                    () ->
                            ExternalCommand.of("curl", "-s", "-m", "2", "http://" + balancer)
                                    .run(TIMEOUT),
                    page -> page.output().contains("Hello from web-"));

            runInPod(
                    "client",
                    "nslookup web.default.svc.cluster.local && nc -w 5 web 80 </dev/null");
        } finally {
            cluster.get("delete", "service", "web");
        }
    }

    /** Node exporters, and ingress controllers without a load balancer, listen this way. */
    @Test
    void podsReachListenersOnTheHostNetwork() throws Exception {
        int port = FreePorts.find(1).api();
        apply(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: web, labels: {run: web}}
                spec:
                  hostNetwork: true
                  containers:
                    - name: web
                      image: busybox:1.36
                      command: [httpd, -f, -p, "$(ADDRESS):%1$d"]
                      env: [{name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]
                      readinessProbe: {tcpSocket: {port: %1$d}}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec: {type: NodePort, selector: {run: web}, ports: [{port: 80, targetPort: %1$d}]}
                """
                        .formatted(port));
        try {
            cluster.get("wait", "--for=condition=Ready", "pod/web", "--timeout=60s");
            var host = cluster.get("get", "pod", "web", "-o", "jsonpath={.status.hostIP}");
            var nodePort =
                    cluster.get(
                            "get", "service", "web", "-o", "jsonpath={.spec.ports[0].nodePort}");
            var agent =
                    cluster.get(
                            "get",
                            "node",
                            "node-1",
                            "-o",
                            "jsonpath={.status.daemonEndpoints.kubeletEndpoint.Port}");
            runInPod(
                    "client",
                    "nc -w 10 web 80 </dev/null && for p in %2$s %3$s %4$s; do nc -w 10 %1$s $p"
                            + " </dev/null || exit; done",
                    host,
                    nodePort,
                    port,
                    agent);
        } finally {
            cluster.get("delete", "service", "web");
        }
    }

    /** Prometheus and Patroni connect to the endpoint, not to the Service. */
    @Test
    void theApiEndpointIsReachableFromPodsAndListedInItsCertificate() {
        var address =
                cluster.get(
                        "get",
                        "endpointslice",
                        "kubernetes",
                        "-o",
                        "jsonpath={.endpoints[0].addresses[0]}");
        var port =
                cluster.get(
                        "get", "endpointslice", "kubernetes", "-o", "jsonpath={.ports[0].port}");

        runInPod("direct", "nc -w 10 %s %s </dev/null", address, port);
        assertThat(cluster.get("get", "--raw=/readyz", "--server=https://" + address + ":" + port))
                .isEqualTo("ok");
    }

    /** Only one of the nodes runs the host's DNS server. */
    @Test
    void podsOnEveryNodeResolveServiceNames() {
        for (int node = 1; node <= 2; node++) {
            runInPodOn(node, "client-" + node, "nc -w 10 kubernetes.default 443 </dev/null");
        }
    }

    /** The Pod is probed from the moment it starts, so its rules must exist before it does. */
    @Test
    void policiesAreEnforcedFromAPodsFirstPacket() {
        cluster.get("run", "web", "--image=kaptan.dev/hello:1");
        cluster.get("wait", "--for=condition=Ready", "pod/web", "--timeout=60s");
        var web = cluster.get("get", "pod", "web", "-o", "jsonpath={.status.podIP}");
        apply(
                """
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: friends}
                spec:
                  podSelector: {matchLabels: {run: web}}
                  ingress:
                    - from: [{podSelector: {matchLabels: {run: friend}}}]
                      ports: [{port: 80}]
                ---
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: mute}
                spec:
                  podSelector: {matchExpressions: [{key: run, operator: In, values: [mute-1, mute-2]}]}
                  policyTypes: [Egress]
                """);
        try {
            runInPod("stranger", "! nc -w 2 %s 80 </dev/null", web);
            runInPod("friend", "nc -w 10 %s 80 </dev/null", web);
            cluster.get("delete", "networkpolicy", "friends");
            for (int node = 1; node <= 2; node++) {
                runInPodOn(
                        node,
                        "mute-" + node,
                        "for i in 1 2 3 4 5; do nc -w 1 %s 80 </dev/null && exit 1; done; true",
                        web);
            }
            runInPod("stranger-again", "nc -w 10 %s 80 </dev/null", web);
        } finally {
            cluster.get("delete", "networkpolicy", "--all");
        }
    }

    @Test
    void anIngressRoutesToPodsByHostUntilAPolicyBlocksThem() {
        cluster.get("run", "web", "--image=kaptan.dev/hello:1", "--port=80", "--expose");
        cluster.get("create", "ingress", "web", "--rule=web.localhost/*=web:80");
        try {
            var balancer = loadBalancerIp("ingress");
            eventually(
                    "the page is shown",
                    TIMEOUT,
                    () -> httpGet(balancer, "web.localhost"),
                    page -> page.contains("Hello from web"));
            assertThat(httpGet(balancer, "other.localhost")).contains("404");

            apply(
                    """
                    apiVersion: networking.k8s.io/v1
                    kind: NetworkPolicy
                    metadata: {name: closed}
                    spec: {podSelector: {}}
                    """);
            eventually(
                    "the policy closes the Pod",
                    TIMEOUT,
                    () -> httpGet(balancer, "web.localhost"),
                    page -> page.contains("503"));
        } finally {
            cluster.get("delete", "networkpolicy,ingress", "--all");
            cluster.get("delete", "service", "web");
        }
    }

    /** Returns the load balancer IP of the Service or Ingress named {@code web}. */
    private static String loadBalancerIp(String kind) {
        var address = "jsonpath={.status.loadBalancer.ingress[0].ip}";
        return eventually(
                "the " + kind + " has an address",
                TIMEOUT,
                () -> cluster.get("get", kind, "web", "-o", address),
                text -> !text.isEmpty());
    }

    private static String httpGet(String address, String host) {
        return ExternalCommand.of(
                        "curl", "-s", "-m", "3", "-H", "Host: " + host, "http://" + address)
                .run(TIMEOUT)
                .output();
    }

    /** Runs a script in a new Pod, which must succeed. */
    private static void runInPod(String name, String script, Object... arguments) {
        runInPodOn(1, name, script, arguments);
    }

    private static void runInPodOn(int node, String name, String script, Object... arguments) {
        var command = script.formatted(arguments);
        cluster.get(
                "run",
                name,
                "--image=busybox:1.36",
                "--restart=Never",
                "--overrides={\"spec\": {\"nodeName\": \"node-%d\"}}".formatted(node),
                "--command",
                "--",
                "sh",
                "-c",
                command);
        assertThat(
                        eventually(
                                name + " has ended",
                                TIMEOUT,
                                () ->
                                        cluster.get(
                                                "get",
                                                "pod",
                                                name,
                                                "-o",
                                                "jsonpath={.status.phase}"),
                                phase -> phase.equals("Succeeded") || phase.equals("Failed")))
                .as(() -> name + " said: " + cluster.get("logs", name))
                .isEqualTo("Succeeded");
    }

    private static void apply(String yaml) {
        cluster.apply(yaml).orThrow();
    }
}
