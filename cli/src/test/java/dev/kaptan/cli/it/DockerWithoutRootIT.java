package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Tests the volumes of an ordinary user's cluster on the host's Docker engine. */
@NeedsEngine
@Tag("nightly")
class DockerWithoutRootIT {

    private static final int UID = 54_322;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String WORKLOAD =
            """
            apiVersion: v1
            kind: Secret
            metadata: {name: key}
            stringData: {key: one}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: box}
            spec:
              terminationGracePeriodSeconds: 1
              securityContext: {runAsUser: 1234, fsGroup: 4321}
              volumes:
              - {name: data, emptyDir: {}}
              - {name: memory, emptyDir: {medium: Memory}}
              - {name: key, secret: {secretName: key, defaultMode: 256}}
              containers:
              - name: box
                image: busybox:1.36
                command: [sh, -c, 'until rm /memory/exit 2>/dev/null; do sleep 0.2; done']
                volumeMounts:
                - {name: data, mountPath: /data}
                - {name: data, mountPath: /part, subPath: part}
                - {name: memory, mountPath: /memory}
                - {name: key, mountPath: /key}
            """;

    @TempDir Path home;

    @Test
    void aSubPathStaysInItsVolumeAndASecretKeepsItsMode() throws IOException {
        var outside = Files.createDirectory(home.resolve("outside"));
        Files.writeString(home.resolve("workload.yaml"), WORKLOAD);
        ExternalCommand.of(
                        "sh",
                        "-ec",
                        "cp -r \"$0\" dist; chown -R %d .".formatted(UID),
                        LaunchedCluster.DIST.toString())
                .in(home)
                .run(TIMEOUT)
                .orThrow();
        var ports = FreePorts.find(1);
        try {
            shell(
                            "kaptan up --engine docker --port %d --state-port %d"
                                    .formatted(ports.api(), ports.state()))
                    .orThrow();
            await(
                    "kubectl apply -f workload.yaml && kubectl wait --for=condition=Ready pod/box",
                    "condition met");

            assertThat(inPod("stat -Lc %u:%g:%a /key/key /data /var/run/secrets/*/*/token"))
                    .contains("0:4321:440", ":4321:2777", "1234:4321:640");
            assertThat(inPod("stat -fc %T /key /memory").lines()).containsExactly("tmpfs", "tmpfs");
            shell("kubectl patch secret key -p '{\"stringData\": {\"key\": \"two\"}}'").orThrow();
            await("kubectl exec box -- cat /key/key", "two");

            inPod(
                    "echo inside >/part/marker; mv /data/part /data/moved; ln -s %s /data/part"
                            .formatted(outside));
            var source =
                    shell(
                                    "docker inspect -f '{{range .Mounts}}{{if eq .Destination"
                                        + " \"/part\"}}{{.Source}}{{end}}{{end}}' $(kubectl get pod"
                                        + " box -o jsonpath={..containerID} | cut -d/ -f3)")
                            .orThrow()
                            .strip();
            assertThat(Path.of(source, "marker"))
                    .as("what the engine would mount now")
                    .hasContent("inside");
            inPod("touch /memory/exit");
            await("kubectl events --for pod/box", "failed to prepare subPath");

            shell("kaptan down").orThrow();
            assertThat(Files.readString(Path.of("/proc/self/mounts")))
                    .doesNotContain(home.toString());
            shell("kaptan up").orThrow();
            shell("kubectl delete pod box && kubectl apply -f workload.yaml").orThrow();
            await("kubectl exec box -- cat /key/key", "one");
        } finally {
            shell("kaptan reset").orThrow();
        }
        assertThat(Files.readString(Path.of("/proc/self/mounts"))).doesNotContain(home.toString());
    }

    private String inPod(String script) {
        return shell("kubectl exec box -- sh -c '%s'".formatted(script)).orThrow();
    }

    private void await(String script, String expected) {
        TestCluster.eventually(
                expected,
                TIMEOUT,
                () -> shell(script).output(),
                output -> output.contains(expected));
    }

    private ExternalCommand.Result shell(String script) {
        return ExternalCommand.of(
                        "sh",
                        "-c",
                        "exec setpriv --reuid=$0 --regid=$0 --groups=$(stat -Lc %g"
                                + " /var/run/docker.sock) env -i \"$@\"",
                        String.valueOf(UID),
                        ExternalCommand.RUN_MARKER,
                        "HOME=" + home,
                        "KUBECONFIG=" + home.resolve(".local/share/kaptan/default/kubeconfig"),
                        "PATH=" + home.resolve("dist/bin") + ":" + System.getenv("PATH"),
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "KAPTAN_NO_AOT=yes",
                        "KAPTAN_TIERED=1",
                        "sh",
                        "-c",
                        script)
                .in(home)
                .run(TIMEOUT);
    }
}
