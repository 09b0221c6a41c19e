package dev.kaptan.agent.status;

import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.VolumeMountStatus;
import io.fabric8.kubernetes.api.model.VolumeMountStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Generates a container's volume mount statuses, including recursive read-only (KEP-3857). */
final class VolumeMountStatusGenerator {

    private VolumeMountStatusGenerator() {}

    /**
     * @param run the container's latest instance; null before the first
     */
    static List<VolumeMountStatus> of(PodContainer container, @Nullable Container run) {
        var labels = run == null ? Map.<String, String>of() : run.labels();
        var recursive =
                Set.of(labels.getOrDefault(ContainerLabels.RECURSIVE_READ_ONLY, "").split(","));
        var statuses = new ArrayList<VolumeMountStatus>();
        for (var mount : container.spec().getVolumeMounts()) {
            var status =
                    new VolumeMountStatusBuilder()
                            .withName(mount.getName())
                            .withMountPath(mount.getMountPath());
            if (Boolean.TRUE.equals(mount.getReadOnly())) {
                boolean all = recursive.contains(Integer.toString(statuses.size()));
                status.withReadOnly(true).withRecursiveReadOnly(all ? "Enabled" : "Disabled");
            }
            statuses.add(status.build());
        }
        return statuses;
    }
}
