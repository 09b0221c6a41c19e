package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * What users expect of a local cluster beyond conformance, and what depends on its {@link Form}.
 * These tests run on the cluster's host.
 */
final class FormScenarios {

    /** How long a request may fail after the API has said that it works. */
    private static final Duration SETTLING = Duration.ofSeconds(40);

    private static final int SOCKET_MILLIS = 3000;
    private static final String PAGE = "Hello from web";

    private static final String WEB =
            """
            {terminationGracePeriodSeconds: 0, %s containers: [{name: main, image: 'kaptan.dev/hello:1',
              ports: [{containerPort: 80, %s}]}]}
            """;

    /** Serves its own programs as the image {@code app}. Only a suffix gives a file its type. */
    private static final String REGISTRY =
            """
            mkdir -p /www/v2/app/blobs /www/v2/app/manifests && cd /www/v2/app
            add() { sum=sha256:$(sha256sum <$1 | cut -c-64); cp $1 blobs/$sum; }
            part() { add $1; echo "{\\"mediaType\\":\\"application/vnd.oci.image.$2\\",\\"digest\\":\\"$sum\\",\\"size\\":$(wc -c <$1)}"; }
            tar -cf layer -C / $(cd / && ls -d bin lib* 2>/dev/null) && add layer
            echo "{\\"architecture\\":\\"%s\\",\\"os\\":\\"linux\\",\\"config\\":{\\"Env\\":[\\"FROM=%s\\"]},\\"rootfs\\":{\\"type\\":\\"layers\\",\\"diff_ids\\":[\\"$sum\\"]}}" >config
            echo "{\\"schemaVersion\\":2,\\"config\\":$(part config config.v1+json),\\"layers\\":[$(part layer layer.v1.tar)]}" >manifests/1.oci
            add manifests/1.oci && mkdir manifests/$sum && cp manifests/1.oci manifests/$sum/
            (echo I:1.oci; echo .oci:application/vnd.oci.image.manifest.v1+json) >/httpd.conf
            exec httpd -f -c /httpd.conf -h /www
            """;

    private FormScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                local("the host reaches a Pod's address", FormScenarios::podAddress),
                local("the host reaches a host port on localhost", FormScenarios::hostPort),
                local("the host reaches a node port on localhost", FormScenarios::nodePort),
                local(
                        "the host reaches a LoadBalancer where its status says",
                        FormScenarios::loadBalancer),
                local("the host reaches an Ingress where its status says", FormScenarios::ingress),
                local(
                        "each node pulls from a registry behind a node port",
                        FormScenarios::registry),
                local("a NetworkPolicy isolates a Pod", FormScenarios::policy),
                local("a Pod reaches itself by its Service", cluster -> ownService(cluster, "")),
                local(
                        "a Pod on the host's network reaches itself by its Service",
                        cluster ->
                                ownService(
                                        cluster,
                                        "hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet,")),
                local("a Pod resolves the name of each node", FormScenarios::nodeNames),
                local(
                        "a user other than root listens on port 80",
                        cluster ->
                                succeeds(
                                        cluster,
                                        "securityContext: {runAsUser: 999},",
                                        "",
                                        "httpd -p 80")),
                local("a claim outlives its Pod, for any user", FormScenarios::claim),
                local("a Pod reads its log in /var/log", FormScenarios::logs),
                local(
                        "a Pod runs with the user ID 200000",
                        cluster ->
                                succeeds(
                                        cluster,
                                        "securityContext: {runAsUser: 200000},",
                                        "",
                                        "[ $(id -u) = 200000 ]")),
                local(
                        "a Pod sees the host's processes",
                        cluster ->
                                succeeds(
                                        cluster, "hostPID: true,", "", "pidof containerd dockerd")),
                local("a container is killed at its memory limit", FormScenarios::memoryLimit));
    }

    private static ConformanceScenario local(String sentence, ConformanceScenario.TestBody body) {
        return new ConformanceScenario("Local cluster: " + sentence, body).isolated();
    }

    private static String web(ClusterFixture cluster) throws InterruptedException {
        return PodTraffic.start(cluster, "web", "web", WEB.formatted("", ""));
    }

    private static JsonNode expose(ClusterFixture cluster, String type, int port) {
        return cluster.create(
                cluster.core("services"),
                "{metadata: {name: web}, spec: {type: %s, selector: {app: web}, ports: [{port: %d, targetPort: 80}]}}"
                        .formatted(type, port));
    }

    private static int nodePortOf(JsonNode service) {
        return service.at("/spec/ports/0/nodePort").asInt();
    }

    /** Sends no request by the default route, which would take it to another host. */
    private static void podAddress(ClusterFixture cluster)
            throws InterruptedException, IOException {
        var address = web(cluster);
        var pod = new BigInteger(1, InetAddress.getByName(address).getAddress());
        boolean attached =
                NetworkInterface.networkInterfaces()
                        .flatMap(device -> device.getInterfaceAddresses().stream())
                        .anyMatch(own -> {
                            var bytes = own.getAddress().getAddress();
                            return new BigInteger(1, bytes).xor(pod).bitLength()
                                    <= bytes.length * Byte.SIZE - own.getNetworkPrefixLength();
                        });
        Expect.that(attached, "an interface on the Pod's network", address);
        expectPage(address, 80);
    }

    private static void hostPort(ClusterFixture cluster) throws InterruptedException {
        // Further nodes may have networks of their own.
        var node = "nodeName: '%s',".formatted(ClusterNodes.schedulable(cluster).getFirst());
        PodTraffic.start(cluster, "web", "web", WEB.formatted(node, "hostPort: 18231"));
        expectPage("127.0.0.1", 18231);
    }

    private static void nodePort(ClusterFixture cluster) throws InterruptedException {
        web(cluster);
        expectPage("127.0.0.1", nodePortOf(expose(cluster, "NodePort", 80)));
    }

    private static void loadBalancer(ClusterFixture cluster) throws InterruptedException {
        web(cluster);
        expose(cluster, "LoadBalancer", 831);
        expectPageAtStatus(cluster, cluster.core("services/web"), 831);
    }

    private static void ingress(ClusterFixture cluster) throws InterruptedException {
        web(cluster);
        expose(cluster, "ClusterIP", 80);
        var ingresses = cluster.of("networking.k8s.io/v1", "ingresses");
        cluster.create(
                ingresses,
                "{metadata: {name: web}, spec: {defaultBackend: {service: {name: web, port:"
                        + " {number: 80}}}}}");
        expectPageAtStatus(cluster, ingresses + "/web", 80);
    }

    private static void expectPageAtStatus(ClusterFixture cluster, String object, int port)
            throws InterruptedException {
        var pointer = "/status/loadBalancer/ingress/0";
        var address =
                cluster.await(object, "an address", each -> each.at(pointer).has("ip")).at(pointer);
        expectPage(address.path("ip").asString(), address.at("/ports/0/port").asInt(port));
    }

    private static void expectPage(String address, int port) throws InterruptedException {
        expectSoon(PAGE, () -> request(address, port));
    }

    private static void expectSoon(String text, Supplier<String> output)
            throws InterruptedException {
        long end = System.nanoTime() + SETTLING.toNanos();
        var seen = output.get();
        while (!seen.contains(text) && System.nanoTime() - end < 0) {
            Thread.sleep(Duration.ofSeconds(1));
            seen = output.get();
        }
        ShortLivedPods.contains(seen, text);
    }

    /** Returns the response, or the error. */
    private static String request(String address, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), SOCKET_MILLIS);
            socket.setSoTimeout(SOCKET_MILLIS);
            var head = "GET / HTTP/1.1\r\nHost: web.localhost\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return address + ":" + port + ": " + e;
        }
    }

    private static void registry(ClusterFixture cluster) throws InterruptedException {
        var nodes = ClusterNodes.schedulable(cluster);
        var architecture =
                cluster.get("/api/v1/nodes/" + nodes.getFirst())
                        .ok()
                        .at("/status/nodeInfo/architecture");
        var script = REGISTRY.formatted(architecture.asString(), cluster.namespace());
        PodTraffic.start(
                cluster,
                "web",
                "web",
                spec(
                        "busybox:1.36",
                        "",
                        "readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1},",
                        script));
        int port = nodePortOf(expose(cluster, "NodePort", 80));
        expectSoon("HTTP/1.", () -> request("127.0.0.1", port));
        for (var node : nodes) {
            var image = "localhost:%d/app:1.oci".formatted(port);
            var check = "[ $FROM = %s ]".formatted(cluster.namespace());
            expectPhase(
                    run(cluster, spec(image, "nodeName: '%s',".formatted(node), "", check)),
                    "Succeeded");
        }
    }

    private static void policy(ClusterFixture cluster) throws InterruptedException {
        var target = "tcp/%s/80".formatted(PodTraffic.serve(cluster, "web", "web", "tcp/80"));
        PodTraffic.client(cluster, "");
        PodTraffic.await(cluster, target, "web:80");
        cluster.create(
                cluster.of("networking.k8s.io/v1", "networkpolicies"),
                "{metadata: {name: deny}, spec: {podSelector: {matchLabels: {app: web}}}}");
        PodTraffic.awaitNoResponse(cluster, target);
    }

    private static void ownService(ClusterFixture cluster, String podFields)
            throws InterruptedException {
        var script =
                "mkdir /own; echo own >/own/index.html; httpd -p 18232 -h /own; until timeout 3"
                        + " wget -qO- web | grep own; do sleep 1; done";
        cluster.create(
                cluster.core("services"),
                "{metadata: {name: web}, spec: {selector: {app: run}, ports: [{port: 80,"
                        + " targetPort: 18232}]}}");
        succeeds(cluster, podFields + "activeDeadlineSeconds: 90,", "", script);
    }

    private static void nodeNames(ClusterFixture cluster) throws InterruptedException {
        var script =
                "for node in %s; do getent hosts $node || exit; done"
                        .formatted(String.join(" ", ClusterNodes.schedulable(cluster)));
        expectPhase(run(cluster, spec("nginx:1.27", "", "", script)), "Succeeded");
    }

    private static void claim(ClusterFixture cluster) throws InterruptedException {
        cluster.create(
                cluster.core("persistentvolumeclaims"),
                "{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources:"
                        + " {requests: {storage: 1Mi}}}}");
        var volume =
                "securityContext: {runAsUser: 999}, volumes: [{name: data, persistentVolumeClaim:"
                        + " {claimName: data}}],";
        var mount = "volumeMounts: [{name: data, mountPath: /data, subPath: db/data}],";
        succeeds(cluster, volume, mount, "echo kept >/data/file");
        succeeds(cluster, volume, mount, "grep kept /data/file");
    }

    private static void logs(ClusterFixture cluster) throws InterruptedException {
        succeeds(
                cluster,
                "volumes: [{name: logs, hostPath: {path: /var/log}}],",
                "volumeMounts: [{name: logs, mountPath: /var/log, readOnly: true}],",
                "echo own-line; for i in $(seq 15); do grep own-line /var/log/containers/*_%s_* && exit; sleep 1; done; false"
                        .formatted(cluster.namespace()));
    }

    private static void memoryLimit(ClusterFixture cluster) throws InterruptedException {
        var pod =
                run(
                        cluster,
                        spec(
                                "busybox:1.36",
                                "",
                                "resources: {limits: {memory: 32Mi}},",
                                "sleep 1; exec dd if=/dev/zero of=/dev/null bs=100M count=1"));
        Expect.same(
                137,
                pod.at("/status/containerStatuses/0/state/terminated/exitCode").asInt(0),
                "the exit code");
    }

    private static String spec(
            String image, String podFields, String containerFields, String script) {
        return """
        {restartPolicy: Never, terminationGracePeriodSeconds: 0, %s
          containers: [{name: main, image: '%s', %s command: [/bin/sh, -c, %s]}]}
        """
                .formatted(podFields, image, containerFields, JsonTrees.quoted(script));
    }

    private static void succeeds(
            ClusterFixture cluster, String podFields, String containerFields, String script)
            throws InterruptedException {
        expectPhase(
                run(cluster, spec("busybox:1.36", podFields, containerFields, script)),
                "Succeeded");
    }

    private static void expectPhase(JsonNode pod, String phase) {
        Expect.that(
                pod.at("/status/phase").asString().equals(phase),
                "the phase " + phase,
                pod.path("status"));
    }

    /** Returns the Pod once it has ended. Fails early if the node keeps failing to start it. */
    private static JsonNode run(ClusterFixture cluster, String spec) throws InterruptedException {
        var name =
                PodFixtures.name(
                        cluster.create(
                                cluster.core("pods"),
                                "{metadata: {generateName: run-, labels: {app: run}}, spec: %s}"
                                        .formatted(spec)));
        var warnings =
                cluster.core("events")
                        + "?fieldSelector=type%3DWarning,involvedObject.name%3D"
                        + name;
        return PodFixtures.await(
                cluster,
                name,
                "has ended",
                pod -> {
                    for (var event : cluster.get(warnings).ok().path("items")) {
                        boolean ofNode =
                                event.at("/source/component").asString("").equals("kubelet");
                        Expect.that(
                                !ofNode || event.path("count").asInt(0) < 3,
                                "no repeated warning",
                                event.path("message"));
                    }
                    return pod.at("/status/phase").asString().matches("Succeeded|Failed");
                });
    }
}
