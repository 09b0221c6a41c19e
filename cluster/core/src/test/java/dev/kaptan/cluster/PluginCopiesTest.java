package dev.kaptan.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.cache.Lister;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ControllerContext;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.plugin.controller.PolicyRule;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.plugin.scheduler.Handle;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ReservePlugin;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Equal parts of cached objects are one object, so no plugin may get them. */
class PluginCopiesTest {

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec: {containers: [{name: web, image: nginx}]}
            """;

    private final List<Lister<Pod>> listers = new CopyOnWriteArrayList<>();
    private final Set<String> mapped = ConcurrentHashMap.newKeySet();

    private static void change(Pod pod) {
        pod.getSpec().getContainers().getFirst().setImage("changed");
        pod.getMetadata().setLabels(Map.of("changed", ""));
    }

    private final class Controller implements ControllerPlugin {
        @Override
        public List<PolicyRule> rules() {
            return List.of();
        }

        @Override
        public ControlLoop create(ControllerContext context) {
            listers.add(context.lister(Pod.class));
            return context.controllerFor(ConfigMap.class, key -> ReconcileResult.done())
                    .watches(
                            Pod.class,
                            pod -> {
                                change(pod);
                                mapped.add(pod.getMetadata().getNamespace());
                                return List.of();
                            });
        }
    }

    private final class Scheduler implements ReservePlugin {
        @Override
        public void initialize(Handle handle) {
            listers.add(handle.pods());
        }

        @Override
        public Reservation reserve(PodInfo pod, String nodeName) {
            return null;
        }
    }

    @Test
    void aSetterChangesNeitherTheCacheNorAnEqualObject() {
        try (var cluster =
                KaptanCluster.builder().plugins(new Controller(), new Scheduler()).start()) {
            for (var namespace : List.of("default", "kube-public")) {
                Polling.await("the ServiceAccount")
                        .ignoreExceptions()
                        .untilAsserted(() ->
                                cluster.client().resource(POD).inNamespace(namespace).create());
            }
            Polling.await("the Pods")
                    .until(() ->
                            mapped.size() == 2
                                    && listers.size() == 2
                                    && listers.stream().allMatch(each -> each.list().size() == 2));

            for (var lister : listers) {
                Stream.of(
                                lister.list(),
                                lister.inNamespace("default"),
                                List.of(lister.get("default", "web")))
                        .forEach(pods -> pods.forEach(PluginCopiesTest::change));

                assertThat(lister.list())
                        .allSatisfy(pod -> {
                            assertThat(pod.getSpec().getContainers().getFirst().getImage())
                                    .isEqualTo("nginx");
                            assertThat(pod.getMetadata().getLabels()).isEmpty();
                        });
            }
        }
    }
}
