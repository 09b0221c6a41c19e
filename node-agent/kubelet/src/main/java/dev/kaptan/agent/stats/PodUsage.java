package dev.kaptan.agent.stats;

import dev.kaptan.agent.cgroup.PodCgroups;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The usage of a Pod as a whole. That of its cgroup includes the sandbox, exited containers and
 * memory-backed volumes. For a Pod without a cgroup, it is the sum of the running containers.
 *
 * @param cgroup the path of its cgroup, or null
 * @param details additional statistics of that cgroup, or null
 */
public record PodUsage(
        ContainerUsage usage, @Nullable String cgroup, @Nullable ExtendedContainerStats details) {

    /**
     * Measures the Pods that have a running sandbox or container.
     *
     * @param sandboxes the latest sandbox of each Pod
     */
    public static Map<PodIdentity, PodUsage> of(
            Iterable<Sandbox> sandboxes,
            Map<Container, ContainerUsage> containers,
            CgroupStatsReader cgroups,
            Instant now) {
        var pods = new LinkedHashMap<PodIdentity, PodUsage>();
        containers.forEach((container, usage) ->
                pods.merge(container.pod(), new PodUsage(usage, null, null), PodUsage::plus));
        for (var sandbox : sandboxes) {
            var path = sandbox.running() ? sandbox.labels().get(PodCgroups.PATH_LABEL) : null;
            var usage = path == null ? null : cgroups.usage(path, now);
            if (path != null && usage != null) {
                pods.put(sandbox.pod(), new PodUsage(usage, path, cgroups.details(path)));
            }
        }
        return pods;
    }

    private PodUsage plus(PodUsage other) {
        var sum =
                new ContainerUsage(
                        usage.at(),
                        usage.cpuNanos() + other.usage.cpuNanos(),
                        usage.memoryWorkingSetBytes() + other.usage.memoryWorkingSetBytes(),
                        usage.memoryRssBytes() + other.usage.memoryRssBytes());
        return new PodUsage(sum, null, null);
    }
}
