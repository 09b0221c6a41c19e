package dev.kaptan.agent.metrics;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.worker.RuntimePodCache;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Computes upstream's {@code volume_manager_total_volumes} on each scrape. A Pod's volumes count as
 * mounted while its sandbox or a container runs.
 */
public final class TotalVolumesCollector implements MultiCollector {

    private final Supplier<? extends Collection<Pod>> pods;
    private final RuntimePodCache view;
    private final Function<Volume, String> type;

    /**
     * @param pods the Pods of this node
     * @param type returns a volume's type, like {@code PodVolumes.type}
     */
    public TotalVolumesCollector(
            Supplier<? extends Collection<Pod>> pods,
            RuntimePodCache view,
            Function<Volume, String> type) {
        this.pods = pods;
        this.view = view;
        this.type = type;
    }

    @Override
    public MetricSnapshots collect() {
        var gauge =
                GaugeSnapshot.builder()
                        .name("volume_manager_total_volumes")
                        .help("Number of volumes in Volume Manager");
        add(gauge, "actual_state_of_world", pod -> view.of(PodAccessors.uid(pod)).runsAnything());
        add(gauge, "desired_state_of_world", pod -> !PodAccessors.isTerminal(pod));
        return MetricSnapshots.of(gauge.build());
    }

    private void add(GaugeSnapshot.Builder gauge, String state, Predicate<Pod> counts) {
        var byType = new TreeMap<String, Integer>();
        pods.get().stream()
                .filter(counts)
                .flatMap(pod -> PodAccessors.usedVolumes(pod).stream())
                .forEach(volume -> byType.merge(typeOf(volume), 1, Integer::sum));
        for (Map.Entry<String, Integer> each : byType.entrySet()) {
            gauge.dataPoint(
                    GaugeDataPointSnapshot.builder()
                            .labels(Labels.of("plugin_name", each.getKey(), "state", state))
                            .value(each.getValue())
                            .build());
        }
    }

    private String typeOf(Volume volume) {
        try {
            return type.apply(volume);
        } catch (PodConfigException unsupported) {
            return "unsupported";
        }
    }
}
