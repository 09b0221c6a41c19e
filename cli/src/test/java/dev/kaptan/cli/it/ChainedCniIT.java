package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A Pod installs a CNI plugin in the way of a service mesh's node agent. */
@NeedsEngine
@EnabledIf("dev.kaptan.cli.it.NodeJoinIT#canSimulateHosts")
class ChainedCniIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String INSTALLER =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: installer}
            spec:
              terminationGracePeriodSeconds: 0
              containers:
              - name: installer
                image: busybox:1.36
                command: [sleep, "3600"]
                volumeMounts: [{name: config, mountPath: /config}, {name: plugins, mountPath: /plugins}]
              volumes:
              - {name: config, hostPath: {path: /etc/cni/net.d}}
              - {name: plugins, hostPath: {path: /opt/cni/bin}}
            """;

    /** The plugin rejects Pods by name. Without ports, portmap only passes the result on. */
    private static final String INSTALLATION =
            """
            cat >/plugins/mesh <<'END'
            #!/bin/sh
            case "$CNI_COMMAND $CNI_ARGS" in
                ADD*K8S_POD_NAME=rejected*) echo '{"code": 100, "msg": "the mesh is not ready"}'; exit 1 ;;
            esac
            exec "$CNI_PATH/portmap"
            END
            chmod +x /plugins/mesh
            sed -i 's/"portMappings": true}/&}, {"type": "mesh"/' /config/*.conflist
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

    private void startInstaller(SimulatedHost host) throws IOException {
        var archive = scratch.resolve("busybox.tar").toString();
        ExternalCommand.of("docker", "save", "-o", archive, "busybox:1.36").run(TIMEOUT).orThrow();
        host.kaptan("load", archive);
        var manifest = Files.writeString(scratch.resolve("installer.yaml"), INSTALLER);
        host.kubectl("apply", "-f", manifest.toString());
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
