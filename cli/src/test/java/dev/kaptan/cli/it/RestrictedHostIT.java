package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.cli.it.RestrictedHost.Privileges;
import dev.kaptan.standalone.platform.RangeChoiceLock;
import dev.kaptan.testing.Polling;
import dev.kaptan.testing.QuickStart;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Real Pods for an account without Docker, on hosts that deny it more and more (ADR 134). */
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.RestrictedHost#isSupported",
        disabledReason = "needs root, uidmap and pasta; tools/install-test-tools installs them")
class RestrictedHostIT {
    static final String QUICK_START = QuickStart.script(LaunchedCluster.ROOT);

    /** The argument is the Pod's user. */
    static final String WORKLOAD =
            """

            kubectl apply -f - <<'END'
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: web, labels: {app: web}}
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsUser: %d}
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
              containers:
              - name: web
                image: %s
                command: [sh, -c, 'umask 77; mkdir -p /data/own; echo "user $(id -u)" >>/data/own/index.html; exec httpd -f -h /data/own']
                volumeMounts: [{name: data, mountPath: /data}]
            END
            kubectl expose pod web --port 80 --type NodePort
            kubectl create ingress web --rule '/*=web:80'
            kubectl wait --for=condition=Ready pod/web --timeout=3m
            """;

    static final String FROM_POD =
            "kubectl exec web -- sh -c 'timeout 3 wget -qO- %s || echo unreachable'";

    private static final String HELLO = "hello";

    static final String NODE_PORT =
            "curl -sS -m 3 127.0.0.1:$(kubectl get service web -o jsonpath='{..nodePort}')";
    private static final String DENY_ALL =
            "echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny},"
                    + " spec: {podSelector: {matchLabels: {app: hello}}}}' | sed '1i---' | kubectl"
                    + " apply -f -";

    @TempDir Path scratch;

    @Test
    void anOrdinaryUserRunsRealPods() throws IOException {
        RangeChoiceLock.OF_HOST.call(() -> "leaves the file that a cluster of root would leave");
        try (var host = new RestrictedHost(scratch, Privileges.SUBORDINATE_IDS)) {
            assertThat(host.shell(QUICK_START)).contains("Hello from hello-");
            resetLeavesNothing(host);
        }
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource
    void runsPods(Privileges privileges) {
        try (var host = new RestrictedHost(scratch, privileges)) {
            var output = host.shell(QUICK_START);
            assertThat(output).contains("Hello from hello-", "the host allows no cgroups");
            int user = privileges == Privileges.SINGLE_ID ? 0 : 1234;
            host.shell(WORKLOAD.formatted(user, RestrictedHost.IMAGE));
            servesTraffic(host, privileges, "user " + user);
            switch (privileges) {
                case SUBORDINATE_IDS, ROOT_WITHOUT_CGROUPS -> enforcesPolicies(host);
                case SINGLE_ID -> refusesOtherUsers(host, output);
                case WITHOUT_BRIDGE_RULES -> {
                    keepsSourceRanges(host);
                    preventsForgery(host);
                }
                case WITHOUT_NFTABLES -> reportsPolicies(host, output);
            }

            assertThat(host.shell("./kaptan restart")).contains("1 of 1 nodes ready");
            host.await(NODE_PORT, "user " + user);
            assertThat(host.shell(NODE_PORT)).as("one line for each start").hasLineCount(1);
            resetLeavesNothing(host);
        }
    }

    @Test
    @Tag("nightly")
    void withoutCgroupsAPodAboveItsMemoryLimitIsEvicted() {
        try (var host = new RestrictedHost(scratch, Privileges.ROOT_WITHOUT_CGROUPS)) {
            host.shell("./kaptan up");
            for (var limit : List.of("16Mi", "256Mi")) {
                host.await(
                        ("kubectl run limit-%s --image=%s"
                             + " --overrides='{\"spec\":{\"terminationGracePeriodSeconds\":0,\"containers\":[{\"name\":\"limit-%1$s\",\"resources\":{\"limits\":{\"memory\":\"%s\"}}}]}}'"
                             + " --override-type=strategic -- sh -c 'data=$(yes | head -c"
                             + " 40000000); echo filled; sleep 1d; true'")
                                .formatted(
                                        limit.toLowerCase(Locale.ROOT),
                                        RestrictedHost.IMAGE,
                                        limit),
                        "created");
            }

            host.await("kubectl logs limit-256mi", "filled");
            host.await(
                    "kubectl get pod limit-16mi -o jsonpath={.status.message}",
                    "exceeds its limit of 16Mi");
            assertThat(host.shell("kubectl get pod limit-256mi")).contains("Running");
            resetLeavesNothing(host);
        }
    }

    private static void servesTraffic(RestrictedHost host, Privileges privileges, String page) {
        host.await(NODE_PORT, page);
        host.await(
                "curl -sS -m 3 127.0.0.1:"
                        + (privileges == Privileges.ROOT_WITHOUT_CGROUPS ? 80 : 8080),
                page);
        host.await(
                "curl -sS -m 3 $(kubectl get service hello --no-headers | awk '{ print $4 }')",
                "Hello from");
        host.await(FROM_POD.formatted(HELLO), "Hello from");
        host.await(FROM_POD.formatted(RestrictedHost.NEIGHBOR), "reached");
        assertThat(
                        host.shell(
                                "kubectl exec web -- sh -ec 'for i in $(seq 50); do timeout 10 wget -qO- %s; done'"
                                        .formatted(RestrictedHost.NEIGHBOR)))
                .as("every connection to another host")
                .hasLineCount(50);
    }

    private static void enforcesPolicies(RestrictedHost host) {
        host.shell("./kaptan up --require network-policy");
        host.shell(DENY_ALL);
        host.await(FROM_POD.formatted(HELLO), "unreachable");
    }

    private static void keepsSourceRanges(RestrictedHost host) {
        var restrict =
                "kubectl -n kube-system annotate --overwrite service kaptan-ingress"
                        + " service.beta.kubernetes.io/load-balancer-source-ranges=";
        var request = "curl -s -m 3 127.0.0.1:8080 || echo refused";
        host.shell(restrict + "10.0.0.0/8");
        host.await(request, "refused");
        host.shell(restrict + "127.0.0.1/32");
        host.await(request, "user ");
    }

    private static void preventsForgery(RestrictedHost host) {
        long netRaw = 1L << 13;
        var bounding = host.shell("kubectl exec web -- awk '/CapBnd/ { print $2 }' /proc/1/status");
        assertThat(Long.parseLong(bounding.strip(), 16) & netRaw).isZero();
        host.shell(
                "kubectl run raw --image=%s --override-type=strategic --overrides='{\"spec\":{\"terminationGracePeriodSeconds\":0,\"containers\":[{\"name\":\"raw\",\"securityContext\":{\"capabilities\":{\"add\":[\"NET_RAW\"]}}}]}}' -- sleep 1d"
                        .formatted(RestrictedHost.IMAGE));
        host.await("kubectl get pod raw", "Running");

        enforcesPolicies(host);

        host.await("kubectl get pod raw", "NetworkPolicyNotEnforced");
    }

    private static void refusesOtherUsers(RestrictedHost host, String outputOfUp) {
        assertThat(outputOfUp).contains("you have no subordinate IDs");
        host.shell(
                "kubectl run other --image=%s --overrides='{\"spec\":{\"securityContext\":{\"runAsNonRoot\":true,\"runAsUser\":5}}}' -- sleep 1d"
                        .formatted(RestrictedHost.IMAGE));
        host.await(
                "kubectl events --for pod/other",
                "must run as user 5, but this node has only root");
        assertThat(
                        host.shell(
                                "kubectl exec web -- sh -c 'chown 7:7 /data/own && stat -c %u"
                                        + " /data/own'"))
                .isEqualTo("0\n");
    }

    private static void reportsPolicies(RestrictedHost host, String outputOfUp) {
        assertThat(outputOfUp).contains("NetworkPolicies are not enforced, and Services hide");
        assertThat(host.tryShell("./kaptan up --require network-policy").exitCode()).isOne();
        host.shell(DENY_ALL);
        host.await("kubectl events --for networkpolicy/deny", "NetworkPolicyNotEnforced");
    }

    private void resetLeavesNothing(RestrictedHost host) {
        assertThat(host.shell("./kaptan reset")).contains("Removed everything");
        assertThat(scratch.resolve("ada/.kaptan")).doesNotExist();
        TestCluster.await("the end of all processes", host::leftovers, String::isEmpty);
    }

    @Tag("nightly")
    @Test
    void aClusterWithoutRootSurvivesFaultsAndKeepsItsFiles() {
        try (var host = new RestrictedHost(scratch, Privileges.SUBORDINATE_IDS)) {
            reportsAFullDisk(host);
            assertThat(host.tryShell("./kaptan up --port 5000").errors())
                    .contains("port 5000 is in use (the API)");
            host.shell("./kaptan down");
            TestCluster.await("the end of all processes", host::leftovers, String::isEmpty);
            host.shell(QUICK_START);
            host.shell(WORKLOAD.formatted(1234, RestrictedHost.IMAGE));
            host.await(NODE_PORT, "user 1234");
            isClosedToOthers(host);

            host.shell("kubectl expose pod web --name taken --port 5000 --type LoadBalancer");
            host.await("kubectl events --for service/taken", "another program uses it");
            host.shell("kill -9 $(cat .kaptan/run/pasta.pid)");
            host.await(FROM_POD.formatted(RestrictedHost.NEIGHBOR), "reached");
            host.shell(
                    "kill -9 $(cat .kaptan/run/{supervisor,kaptan}.pid); pkill -9 -f \"^/.*"
                            + " --config $PWD/.kaptan\"; sleep 1; ./kaptan up");
            host.await(NODE_PORT, "user 1234");
            assertThat(host.shell(NODE_PORT)).as("the container is adopted").hasLineCount(1);

            host.shell(
                    "./kaptan snapshot save good; kubectl exec web -- sh -c 'echo changed"
                            + " >/data/own/index.html'; ./kaptan snapshot load good");
            host.await(NODE_PORT, "user 1234");
            assertThat(
                            host.shell(
                                    "./kaptan image load ../busybox.tar; ./kaptan logs; ./kaptan"
                                            + " status"))
                    .contains("Loaded", "node-1 Ready", "leader");

            host.shell(
                    "./kaptan restart --nodes 2; kubectl cordon node-1; kubectl rollout restart"
                            + " deployment/hello; kubectl rollout status deployment/hello");
            host.shell("kubectl uncordon node-1");
            host.await(FROM_POD.formatted(HELLO), "Hello from");

            assertThat(host.tryShell("./kaptan restart --engine simulated").all())
                    .contains("Keeping the previous options", "2 of 2 nodes ready");
            host.shell("./kaptan down");
            TestCluster.await("the end of all processes", host::leftovers, String::isEmpty);
            host.asRoot().shell("echo ada:4000000:65536 >/etc/subuid");
            assertThat(host.tryShell("./kaptan up").errors()).contains("restore /etc/subuid");
            host.asRoot().shell("echo ada:3000000:65536 >/etc/subuid");
            host.shell(
                    "./kaptan up; ./kaptan backup saved; ./kaptan reset; ./kaptan restore saved");
            assertThat(
                            host.asRoot()
                                    .shell(
                                            "find %s/ada/.kaptan/nodes -name own -printf %%U"
                                                    .formatted(scratch)))
                    .isEqualTo("3001233");
            resetLeavesNothing(host);
        }
    }

    private static void reportsAFullDisk(RestrictedHost host) {
        host.asRoot()
                .shell(
                        "mount -t tmpfs -o size=4k,X-mount.mkdir tmpfs /run/small; echo"
                                + " >/run/small/filler");
        var up = "./kaptan up --data-dir /run/small/cluster";
        assertThat(host.tryShell(up).errors())
                .hasLineCount(1)
                .contains("/run/small/cluster", "free space");
        host.asRoot().shell("mount -o remount,size=1m /run/small");
        assertThat(host.tryShell(up).errors())
                .hasLineCount(1)
                .contains("the disk of /run/small/cluster is full");
        assertThat(host.shell("./kaptan reset --data-dir /run/small/cluster"))
                .contains("Removed everything");
    }

    private static void isClosedToOthers(RestrictedHost host) {
        var nodePorts = host.shell("kubectl get services -A -o jsonpath='{..nodePort}'").split(" ");
        var expected =
                Stream.concat(Stream.of("5000", "6443", "8080", "8443"), Stream.of(nodePorts))
                        .map("127:"::concat)
                        .toList();
        // pasta keeps a socket for the responses to an outgoing datagram, such as a DNS query.
        assertThat(
                        host.asRoot()
                                .shell("ss -Hltunp | awk '!/^udp.*pasta/ { print $5 }'")
                                .replaceAll("(?m)^127[.0-9]+", "127")
                                .lines())
                .isSubsetOf(expected);
        assertThat(host.asRoot().shell("ss -Hlx")).as("abstract sockets").doesNotContain("@");
        assertThat(
                        host.tryShell(
                                        "kubectl exec web -- sh -c 'for each in 169.254.78.1"
                                            + " 192.168.77.1 10.244.0.1 host.kaptan.internal; do nc"
                                            + " -w 2 $each 5000 </dev/null && echo open; done'")
                                .output())
                .as("the host's loopback, from a Pod")
                .isEmpty();
        assertThat(host.asRoot().tryKaptan("status").errors())
                .contains("runs without root: run this as ada");
    }

    /** Its training run is a cluster in the same user namespace. */
    @Tag("nightly")
    @Test
    void theFirstStartCreatesTheAotCache() {
        try (var host = new RestrictedHost(scratch, Privileges.SUBORDINATE_IDS)) {
            host.shell("unset KAPTAN_NO_AOT CI; ./kaptan up");
            Polling.await("the training", Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(20))
                    .untilAsserted(() ->
                            assertThat(host.shell("./kaptan doctor"))
                                    .doesNotContain("without the AOT cache"));
        }
    }

    @Tag("nightly")
    @Test
    void withoutUserNamespacesTheStartFailsAndSaysWhatHelps() {
        try (var host = new RestrictedHost(scratch, Privileges.SUBORDINATE_IDS)) {
            host.asRoot().shell("mount --bind /bin/false $(command -v unshare)");

            var result = host.tryShell("./kaptan up");

            assertThat(result.exitCode()).isOne();
            assertThat(result.errors())
                    .hasLineCount(1)
                    .contains("denies you the namespaces", "--engine simulated");
            assertThat(host.shell("./kaptan up --engine simulated")).contains("1 of 1 nodes ready");
        }
    }
}
