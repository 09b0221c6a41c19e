package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.cli.cluster.UpstreamProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A Pod installs CNI plugins in the way of a service mesh's node agent, or of a Pod network. */
@NeedsEngine
@EnabledIf("dev.kaptan.cli.it.NodeJoinIT#canSimulateHosts")
@Tag("nightly")
class ChainedCniIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String INSTALLER =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: installer}
            spec:
              terminationGracePeriodSeconds: 0
              hostNetwork: true
              containers:
              - name: installer
                image: busybox:1.36
                command: [sh, -c, "trap 'rm /plugins/mesh; exit' TERM; sleep 3600 & wait"]
                volumeMounts:
                - {name: config, mountPath: /config}
                - {name: plugins, mountPath: /plugins}
                - {name: namespaces, mountPath: /netns, mountPropagation: HostToContainer}
              volumes:
              - {name: config, hostPath: {path: /etc/cni/net.d}}
              - {name: plugins, hostPath: {path: /opt/cni/bin}}
              - {name: namespaces, hostPath: {path: /var/run/netns}}
            """;

    /** The plugin rejects Pods by name. Without ports, portmap only passes the result on. */
    private static final String INSTALLATION =
            """
            cat >/plugins/mesh <<'END'
            #!/bin/sh
            case "$CNI_COMMAND $CNI_ARGS" in
                ADD*K8S_POD_NAME=rejected*) cat "$(grep -o '[^"]*/mesh-error')"; exit 1 ;;
            esac
            exec "$CNI_PATH/portmap"
            END
            chmod +x /plugins/mesh
            echo '{"code": 100, "msg": "the mesh is not ready"}' >/config/mesh-error
            sed -i 's|"portMappings": true}|&}, {"type": "mesh", "error": "/etc/cni/net.d/mesh-error"|' /config/*.conflist
            """;

    /** kind's network: each Pod has a routed link to the node. Format argument: the Pod CIDR. */
    private static final String ROUTED_NETWORK =
            """
            echo '{"cniVersion": "0.4.0", "name": "routed", "plugins": [{"type": "ptp", "ipam":
              {"type": "host-local", "subnet": "%s", "routes": [{"dst": "0.0.0.0/0"}]}}]}' >/config/20-routed.conflist
            """;

    /** Changes no kernel settings. Format arguments: the program and the data directory. */
    private static final String KUBE_PROXY =
            """
            exec %s --kubeconfig=%s/kubeconfig --proxy-mode=nftables --hostname-override=node-1 --oom-score-adj=0 \
            --conntrack-max-per-core=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
            """;

    @TempDir Path scratch;

    @Test
    void thePluginRunsForNewPodsAlsoAfterARestart() throws IOException {
        try (var host = new SimulatedHost("laptop", "192.0.2.1", scratch.resolve("data"));
                var network = new SimulatedRouter()) {
            host.plugInto(network);
            host.kaptan("up", "--engine", "embedded");
            startInstaller(host);
            inInstaller(host, INSTALLATION);

            isRejected(host, "rejected", "the mesh is not ready");
            runs(host, "accepted");
            inInstaller(host, "grep /netns/cni- /proc/mounts");

            host.kaptan("down");
            host.kaptan("up");
            isRejected(host, "rejected-again", "the mesh is not ready");

            runs(host, "accepted-again");
            TestCluster.eventually(
                    "the restarted installer",
                    TIMEOUT,
                    () -> host.tryKubectl("exec", "installer", "--", "echo", "running"),
                    "running"::equals);
            inInstaller(host, "echo '{\"type\": \"ptp\"}' >/config/05-other.conf");
            isRejected(host, "elsewhere", "05-other.conf replaces the Pod network");
        }
    }

    @Test
    void anotherNetworkAndUpstreamsKubeProxyTakeOver() throws IOException {
        try (var host = new SimulatedHost("laptop", "192.0.2.1", scratch.resolve("data"));
                var network = new SimulatedRouter()) {
            host.plugInto(network);
            assertThat(
                            host.tryKaptan("up", "--engine=embedded", "--disable=cni", "--nodes=2")
                                    .errors())
                    .contains("one node on a single host");
            host.kaptan("up", "--engine=embedded", "--disable=cni,kube-proxy");
            assertThat(host.tryKaptan("up", "--require=network-policy").errors())
                    .contains("cannot be checked with --disable cni");
            startInstaller(host);
            isRejected(host, "early", "no CNI plugin has written");

            inInstaller(
                    host,
                    ROUTED_NETWORK.formatted(
                            host.kubectl("get", "node/node-1", "-o=jsonpath={.spec.podCIDR}")));
            host.kubectl("run", "client", "--image=busybox:1.36", "--", "sleep", "3600");
            runs(host, "web");
            host.kubectl("expose", "pod/web", "--port=80");
            host.kubectl("create", "ingress", "web", "--rule=/*=web:80");
            awaitResponse(host, "kaptan-ingress.kube-system", "200 OK");
            awaitResponse(host, "web", "Connection refused");
            assertThat(host.shell("ip link show type bridge_slave")).isEmpty();

            try (var proxy =
                    host.startShell(
                            KUBE_PROXY.formatted(
                                    UpstreamProcess.binary("kube-proxy"), host.dataDirectory()))) {
                awaitResponse(host, "web", "200 OK");
                awaitResponse(host, "kaptan-ingress.kube-system", "200 OK");
            }
        }
    }

    private static void awaitResponse(SimulatedHost host, String service, String expected) {
        TestCluster.eventually(
                "a response from " + service,
                TIMEOUT,
                () ->
                        host.tryKubectl(
                                "exec",
                                "client",
                                "--",
                                "sh",
                                "-c",
                                "timeout 5 wget -SO- " + service + " 2>&1"),
                output -> output.contains(expected));
    }

    private void startInstaller(SimulatedHost host) throws IOException {
        host.kaptan("image", "load", SimulatedHost.saveBusybox(scratch));
        host.apply(INSTALLER);
        host.kubectl("wait", "--for=condition=Ready", "pod/installer", "--timeout=3m");
    }

    private static void inInstaller(SimulatedHost host, String script) {
        host.kubectl("exec", "installer", "--", "sh", "-ec", script);
    }

    private static void runs(SimulatedHost host, String pod) {
        host.kubectl("run", pod, "--image=kaptan.dev/hello:1");
        host.kubectl("wait", "--for=condition=Ready", "pod/" + pod, "--timeout=3m");
    }

    private static void isRejected(SimulatedHost host, String pod, String message) {
        host.kubectl("run", pod, "--image=kaptan.dev/hello:1");
        TestCluster.eventually(
                "an Event with the reason",
                TIMEOUT,
                () -> host.tryKubectl("events", "--for=pod/" + pod),
                events -> events.contains(message));
        host.kubectl("delete", "pod", pod, "--wait=false");
    }
}
