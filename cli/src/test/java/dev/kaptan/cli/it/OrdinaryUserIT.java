package dev.kaptan.cli.it;

import static dev.kaptan.cli.it.RestrictedHostIT.FROM_POD;
import static dev.kaptan.cli.it.RestrictedHostIT.NODE_PORT;
import static dev.kaptan.cli.it.RestrictedHostIT.QUICK_START;
import static dev.kaptan.cli.it.RestrictedHostIT.WORKLOAD;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.cli.it.RestrictedHost.Privileges;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;

/** Where a cluster without root meets its host: ports, networks, files and IDs (ADR 134). */
@Tag("nightly")
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.RestrictedHost#isSupported",
        disabledReason = "needs root, uidmap and pasta; tools/install-test-tools installs them")
class OrdinaryUserIT {

    /** The arguments are the name, further fields of the spec, the image and the command. */
    private static final String POD =
            """
            kubectl apply -f - <<'END'
            apiVersion: v1
            kind: Pod
            metadata: {name: %1$s, labels: {app: %1$s}}
            spec:
              terminationGracePeriodSeconds: 0
              volumes: [{name: host, %2$s}]
              securityContext: {%3$s}
              containers: [{name: main, image: "%4$s", command: [sh, -c, '%5$s'], volumeMounts: [{name: host, mountPath: /host}]}]
            END
            """;

    private static final String UDP_ECHO =
            """
            exec python3 -c '
            import socket
            server = socket.socket(type=socket.SOCK_DGRAM)
            server.bind(("", 7))
            while True: server.sendto(*server.recvfrom(65535))'
            """;

    private static final String UDP_FROM_POD =
            """
            nsenter --net --target $(pgrep -nf '^httpd -f -h /data/own') python3 -c '
            import socket
            client = socket.socket(type=socket.SOCK_DGRAM)
            client.settimeout(10)
            client.sendto(bytes(30000), ("%s", 7))
            print(len(client.recv(65535)))'
            """;

    /** More than the relay holds, from many addresses. */
    private static final String IDLE_CONNECTIONS =
            """
            ulimit -n 8000; exec setpriv --reuid=4000 env PATH=/usr/bin python3 -uc '
            import socket, time
            held = []
            for i in range(5000):
                try: held.append(socket.create_connection(("127.0.0.1", (6443, 8080)[i % 2]), 10, ("127.1.%d.1" % (i % 250), 0)))
                except ConnectionResetError: pass
            print("connected")
            time.sleep(600)'
            """;

    @TempDir private Path scratch;
    @AutoClose private RestrictedHost host;

    @BeforeEach
    void logIn() {
        host = new RestrictedHost(scratch, Privileges.SUBORDINATE_IDS);
    }

    private void startWithWebServer(String options) {
        host.shell("./kaptan up " + options);
        host.shell(WORKLOAD.formatted(1234, RestrictedHost.IMAGE));
    }

    private void run(String name, String hostPath, String command) {
        var volume = "hostPath: {path: %s}".formatted(hostPath);
        host.shell(POD.formatted(name, volume, "", RestrictedHost.IMAGE, command + "; sleep 1d"));
    }

    private void awaitEvent(String object, String text) {
        host.await("kubectl events --for " + object, text);
    }

    @Test
    void theTutorialWorksAfterTheQuickStart() throws IOException {
        host.shell(QUICK_START);
        host.shell("./kaptan image load ../busybox.tar"); // in place of Docker Hub

        var output =
                host.shell(
                        "unset KUBECONFIG; PATH=$PWD:$PATH\n"
                                + TutorialsIT.scriptOf("getting-started.md"));

        assertThat(output.lines()).filteredOn("Hello from the guestbook"::equals).hasSize(2);
        assertThat(output).contains("Ada was here");
    }

    @Test
    void portsThatTheHostMovesOrUsesWork() {
        startWithWebServer("");
        host.shell(
                """
                kubectl create secret tls shop --cert .kaptan/pki/ca.crt --key .kaptan/pki/ca.key
                kubectl create ingress shop --class nginx --rule 'shop.localhost/*=web:80,tls=shop'
                """);
        host.await("curl -sSkL -m 3 shop.localhost:8080", "user 1234");
        host.await("kubectl get ingress shop", "8080, 8443");
        host.shell(
                "kubectl create deployment fixed --image kaptan.dev/hello:1 --port 80"
                        + " --dry-run=client -o json | jq"
                        + " '.spec.template.spec.containers[0].ports[0].hostPort = 8081' | kubectl"
                        + " create -f -");
        host.await("kubectl events", "host ports work only inside the cluster");

        run("registry", scratch.toString(), "httpd -c /host/httpd.conf -h /host/web");
        host.shell("kubectl expose pod registry --port 80 --type NodePort");
        var port = host.shell("kubectl get service registry -o jsonpath='{..nodePort}'");
        host.await("curl -sS -m 3 localhost:" + port, "reached");
        var image = RestrictedHost.IMAGE.replace("5000", port);
        host.shell(POD.formatted("pulled", "emptyDir: {}", "", image, "sleep 1d"));
        host.shell("kubectl wait --for=condition=Ready pod/pulled --timeout=2m");

        try (var watch =
                        awaiting(
                                host.startShell("exec kubectl get configmaps --watch"),
                                "kube-root-ca.crt");
                var _ = awaiting(host.asRoot().startShell(IDLE_CONNECTIONS), "connected")) {
            host.shell("kubectl create configmap flooded");
            awaiting(watch, "flooded");
            assertThat(host.shell("curl -sS -m 10 127.0.0.1:8080")).contains("user 1234");
        }

        host.shell("./kaptan down --keep-pods");
        try (var _ = serve("127.0.0.1:2379");
                var _ = serve("10250");
                var _ = serve("8443")) {
            host.shell("./kaptan up; ./kaptan restart");
            awaitEvent("ingress/shop", "Port 8443 is not published");
            host.shell("./kaptan down --keep-pods");
            try (var _ = serve("8080")) {
                host.shell("./kaptan up");
                awaitEvent("ingress/shop", "No port is published");
            }
        }
        host.await("curl -sSkL -m 3 shop.localhost:8080", "user 1234");
        host.await(
                "kubectl get service -n kube-system kaptan-ingress -o"
                        + " jsonpath='[{.status.conditions}]'",
                "[]");
    }

    private static ExternalCommand.BackgroundProcess awaiting(
            ExternalCommand.BackgroundProcess process, String text) {
        process.awaitOutput(text, TestCluster.COMMAND_TIMEOUT);
        return process;
    }

    private ExternalCommand.BackgroundProcess serve(String port) {
        return host.asRoot()
                .startShell("exec busybox httpd -f -v -h %s/web -p %s".formatted(scratch, port));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void podsFollowTheHostsNetworkWithEitherPasta(boolean current) {
        if (current) {
            host.useCurrentPasta();
        }
        host.asRoot().shell("ip address flush dev lan");
        try (var server = serve("5432");
                var _ = host.neighbor().startShell(UDP_ECHO)) {
            startWithWebServer("--nodes 2");
            host.await(FROM_POD.formatted("host.kaptan.internal:5432"), "reached");

            awaiting(server, "127.0.78.2"); // a server may trust 127.0.0.1
            for (var address : new String[] {"192.168.77.1", "192.168.77.3"}) {
                host.asRoot()
                        .shell(
                                "ip address flush dev lan; ip address add %s/24 dev lan; ip route add default via %s"
                                        .formatted(address, RestrictedHost.NEIGHBOR));
                host.await(FROM_POD.formatted(RestrictedHost.NEIGHBOR), "reached");
                host.await(FROM_POD.formatted("host.kaptan.internal:5432"), "reached");
            }
            // A current pasta reaches the host before the cluster has noticed its new address.
            Polling.await("a request from the new address")
                    .until(() -> {
                        host.await(FROM_POD.formatted("host.kaptan.internal:5432"), "reached");
                        return server.output().contains("192.168.77.");
                    });
            assertThat(server.output()).doesNotContain("127.0.0.1");

            assertThat(host.asRoot().shell(UDP_FROM_POD.formatted(RestrictedHost.NEIGHBOR)))
                    .isEqualTo("30000\n");
            assertThat(
                            host.tryShell(
                                            "kubectl exec web -- timeout 20 wget -qO- %s:81"
                                                    .formatted(RestrictedHost.NEIGHBOR))
                                    .all())
                    .contains("Connection refused");
        }
    }

    @Test
    void aPodsFilesReachTheHostOrAnEventSaysWhyNot() {
        host.asRoot()
                .shell(
                        "mount -t tmpfs -o mode=755 tmpfs /run; mount -t tmpfs -o mode=755 tmpfs"
                                + " /var/log; mkdir /run/replaced");
        startWithWebServer("");
        host.asRoot()
                .shell(
                        """
                        rmdir /run/replaced; mkdir -m 777 /run/replaced /run/later
                        mount -t tmpfs -o X-mount.mkdir tmpfs %s/disk
                        """
                                .formatted(scratch));

        for (var name : new String[] {"later", "replaced"}) {
            run(name, "/run/" + name, "echo written >/host/file");
            host.await("cat /run/%s/file".formatted(name), "written");
        }
        run("private", "/run/private", "true");
        awaitEvent("pod/private", "the host does not see what Pods write there");
        run("disk", scratch + "/disk", "true");
        awaitEvent("pod/disk", "after the cluster started");

        run("logs", "/var/log", "echo own line");
        host.await("kubectl exec logs -- sh -c 'cat /host/pods/*_logs_*/*/*'", "own line");
        awaitEvent("pod/logs", "without the host's files");
    }

    @Test
    void largeIdsWorkOnceTheRangesAreLonger() {
        startWithWebServer("");
        var fields = new String[] {"runAsUser", "runAsUser: 1, runAsGroup", "fsGroup"};
        for (int i = 0; i < fields.length; i++) {
            var security = fields[i] + ": 200000";
            host.shell(
                    POD.formatted(
                            "id" + i,
                            "emptyDir: {}",
                            security,
                            RestrictedHost.IMAGE,
                            "id; sleep 1d"));
            awaitEvent("pod/id" + i, "200000 is beyond this node's subordinate IDs");
        }

        host.shell("./kaptan down");
        host.asRoot().shell("echo ada:3000000:262144 | tee /etc/subuid >/etc/subgid");
        host.shell("./kaptan up");

        for (int i = 0; i < fields.length; i++) {
            host.await("kubectl logs id" + i, "200000");
        }
        host.await(NODE_PORT, "user 1234");
    }
}
