package dev.kaptan.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.framework.DisruptionBudgetLookup;
import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.framework.ScheduleResult;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.plugins.StandardPlugins;
import dev.kaptan.scheduler.reader.NodeReader;
import dev.kaptan.scheduler.reader.PodReader;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Malformed objects in the cluster do not prevent scheduling valid Pods. */
class MalformedObjectsTest {

    private static final int ROUNDS = 1_000;

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: p, namespace: odd, uid: u, labels: {app: web, tier: ''}, ownerReferences: [{kind: ReplicaSet, name: r, uid: o, controller: true}]}
            spec:
              nodeName: good
              priority: 5
              schedulerName: default-scheduler
              nodeSelector: {disk: ssd}
              tolerations: [{key: a, operator: Equal, value: b, effect: NoSchedule}]
              overhead: {cpu: 1m}
              topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}, matchLabelKeys: [tier]}]
              initContainers: [{name: i, image: x, restartPolicy: Always, ports: [{hostPort: 81}], resources: {requests: {cpu: 1m}}}]
              containers: [{name: c, image: x, ports: [{containerPort: 80, hostPort: 80, protocol: TCP, hostIP: 127.0.0.1}], resources: {requests: {cpu: 10m, memory: 1Mi}, limits: {gpu: '1'}}}]
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}], matchFields: [{key: metadata.name, operator: In, values: [good]}]}]}
                  preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: n, operator: Gt, values: ['1']}]}}]
                podAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: {matchExpressions: [{key: app, operator: Exists}]}}}]
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, namespaces: [odd], namespaceSelector: {matchLabels: {a: b}}, labelSelector: {matchLabels: {app: db}}}]
            status: {phase: Running, conditions: [{type: PodScheduled, status: 'True'}]}
            """;

    private static final String NODE =
            """
            apiVersion: v1
            kind: Node
            metadata: {name: odd, labels: {disk: ssd, zone: a, n: '2', kubernetes.io/hostname: odd}}
            spec: {taints: [{key: a, value: b, effect: NoSchedule}], unschedulable: false}
            status: {allocatable: {cpu: '4', memory: 8Gi, pods: '110', gpu: '2'}, conditions: [{type: Ready, status: 'True'}], images: [{names: [x], sizeBytes: 5}]}
            """;

    private final KubernetesSerialization json = new KubernetesSerialization();
    private final ObjectFuzzer fuzzer = new ObjectFuzzer(7);
    private final SplittableRandom random = new SplittableRandom(8);
    private final SchedulerCache cluster = new SchedulerCache();
    private final SchedulingAlgorithm schedulingAlgorithm =
            new SchedulingAlgorithm(
                    StandardPlugins.filters(),
                    StandardPlugins.scores(),
                    NodeSampling.ADAPTIVE,
                    random);
    private final Preemption preemption =
            new Preemption(StandardPlugins.filters(), DisruptionBudgetLookup.NONE, random);
    private final List<CachedPod> bound = new ArrayList<>();
    private int read;

    @SuppressWarnings("unchecked") // JSON object keys are strings
    private Map<String, Object> tree(String yaml) {
        return json.unmarshal(yaml, Map.class);
    }

    /** Delivers an object as an informer does: the object is skipped if the handler throws. */
    private <T extends HasMetadata> void deliver(
            Map<String, Object> tree, Class<T> type, Consumer<T> handler) {
        try {
            handler.accept(json.convertValue(tree, type));
            read++;
        } catch (RuntimeException skipped) {
            assertThat(skipped).isNotInstanceOf(AssertionError.class);
        }
    }

    private ScheduleResult decide(CachedPod pod) {
        var snapshot = cluster.snapshotFor(pod);
        var scheduleResult = schedulingAlgorithm.schedulePod(pod, snapshot);
        if (scheduleResult instanceof ScheduleResult.Unschedulable(var diagnosis)) {
            preemption.plan(pod, snapshot, diagnosis);
        }
        return scheduleResult;
    }

    private void bind(Pod pod, int round) {
        pod.getMetadata().setUid("odd-" + round);
        pod.getSpec().setNodeName(round % 2 == 0 ? "good" : "odd");
        var info = PodReader.read(pod);
        cluster.podBound(info);
        bound.add(info);
    }

    @Test
    void schedulesValidPodsDespiteMalformedObjects() {
        var ordinary = TestPods.pod("ordinary");
        var pod = tree(POD);
        var node = tree(NODE);
        cluster.putNode(TestNodes.node("good"));
        for (int round = 0; round < ROUNDS; round++) {
            int number = round;
            deliver(fuzzer.fuzz(node), Node.class, each -> cluster.putNode(NodeReader.read(each)));
            deliver(fuzzer.fuzz(pod), Pod.class, each -> bind(each, number));
            decide(ordinary);
            if (bound.size() > 20) {
                bound.forEach(each -> cluster.podRemoved(each.uid()));
                bound.clear();
                cluster.removeNode("odd");
            }
        }
        assertThat(read).as("objects that were read").isGreaterThan(ROUNDS / 2);
        bound.forEach(each -> cluster.podRemoved(each.uid()));
        assertThat(decide(ordinary)).isInstanceOf(ScheduleResult.Scheduled.class);
    }
}
