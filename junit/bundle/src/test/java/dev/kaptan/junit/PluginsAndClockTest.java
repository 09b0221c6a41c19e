package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.MutatingAdmissionPlugin;
import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

@KaptanTest(
        nodes = 3,
        clock = "2031-01-01T00:00:00Z",
        plugins = {PluginsAndClockTest.StampPods.class, PluginsAndClockTest.PreferNamesake.class})
class PluginsAndClockTest {

    /** Shows that the cluster runs the test's own class, and not a copy. */
    private static final Set<String> STAMPED = ConcurrentHashMap.newKeySet();

    static final class StampPods implements MutatingAdmissionPlugin {
        @Override
        public void mutate(AdmissionRequest request) {
            if (request.isFor("", "pods") && request.object() != null) {
                request.requireObject().withObject("/metadata/labels").put("stamped", "yes");
                STAMPED.add(request.name());
            }
        }
    }

    static final class PreferNamesake implements ScorePlugin {
        @Override
        public long[] score(PodInfo pod, List<? extends NodeInfo> nodes, Snapshot snapshot) {
            var wanted = pod.name();
            return nodes.stream()
                    .mapToLong(node -> node.name().equals(wanted) ? MAX_SCORE : 0)
                    .toArray();
        }

        @Override
        public int weight() {
            return 10;
        }
    }

    @Test
    void thePluginsAndTheClockApply(KubernetesClient client) {
        client.run().withName("node-2").withImage("nginx").done();

        var pod = client.pods().withName("node-2").waitUntilReady(1, TimeUnit.MINUTES);

        assertThat(pod.getSpec().getNodeName()).isEqualTo("node-2");
        assertThat(pod.getMetadata().getLabels()).containsEntry("stamped", "yes");
        assertThat(pod.getMetadata().getCreationTimestamp()).startsWith("2031-01-01T00:0");
        assertThat(STAMPED).contains("node-2");
    }
}
