package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.run.ApiServerLivenessCheck;
import dev.kaptan.standalone.run.ClusterProcess;
import dev.kaptan.standalone.run.UiLoginLinkFactory;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The components of a standalone cluster open no connection to each other. */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
@Tag("integration")
class NoConnectionsTest {
    private static final String LISTENING = "0A";

    private static final String POD_WITH_CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: app}
            spec:
              containers: [{name: app, image: app, volumeMounts: [{name: data, mountPath: /data}]}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            """;

    @Test
    void noComponentOpensAConnection(@TempDir Path directory) throws Exception {
        DataDirectoryMarker.claim(directory);
        var options = FreePorts.options(directory, 1, EngineSelector.of(directory, "simulated"));
        var process = new ClusterProcess(options);
        var connected = new ArrayList<Set<Integer>>();

        process.run((_, _) -> {
            try (var admin = process.openAdminClient();
                    var liveness = new ApiServerLivenessCheck(process.openAdminClient())) {
                useEveryComponent(admin);
                assertThat(liveness.getAsBoolean()).isTrue();
                assertThat(admin.raw("/api/v1/namespaces/default/pods/app/log"))
                        .contains("simulated");
                connected.add(connectedPorts(options));
                assertThat(admin.raw("/api/v1/nodes/node-1/proxy/healthz")).contains("UP");
                assertThat(admin.raw("/api/v1/nodes/node-1/proxy/metrics"))
                        .contains("kubelet_running_pods 1", "jvm_memory_used_bytes");
                connected.add(connectedPorts(options));
            } finally {
                process.stop();
            }
        });

        assertThat(connected).containsExactly(Set.of(), Set.of(options.agentPort(0)));
    }

    private static void useEveryComponent(KubernetesClient admin) {
        admin.resourceList(POD_WITH_CLAIM).inNamespace("default").create();
        admin.pods().inNamespace("default").withName("app").waitUntilReady(2, TimeUnit.MINUTES);
        TestCluster.await(
                "usage",
                () -> admin.raw("/apis/metrics.k8s.io/v1/nodes"),
                usage -> usage.contains("node-1"));
        assertThat(admin.raw("/api/v1/componentstatuses"))
                .contains("scheduler", "controller-manager")
                .doesNotContain("False");
        assertThat(UiLoginLinkFactory.describe(admin)).contains("#code=");
    }

    /** Returns the cluster's ports that have a connection, or had one in the last minute. */
    private static Set<Integer> connectedPorts(ClusterOptions options) throws IOException {
        var own =
                Set.of(
                        options.port(),
                        options.statePort(),
                        options.agentPort(0),
                        options.offsetPort(10257),
                        options.offsetPort(10259));
        var connected = new HashSet<Integer>();
        for (var table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            var lines = Files.exists(table) ? Files.readAllLines(table) : List.<String>of();
            lines.stream()
                    .skip(1)
                    .map(line -> line.strip().split(" +"))
                    .filter(columns -> !columns[3].equals(LISTENING))
                    .flatMap(columns -> Stream.of(columns[1], columns[2]))
                    .map(address -> Integer.parseInt(address.split(":")[1], 16))
                    .filter(own::contains)
                    .forEach(connected::add);
        }
        return connected;
    }
}
