package dev.kaptan.agent.eviction;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Measures the resource usage of Pods. */
public final class PodUsageCollector {
    private static final Logger LOG = LoggerFactory.getLogger(PodUsageCollector.class);

    private final ContainerRuntime runtime;
    private final Function<String, ObservedPod> observed;
    private final Function<Pod, Map<String, Long>> emptyDirs;
    private final Function<Pod, Map<String, Long>> emptyDirFiles;
    private final ContainerThreadCounter threads;

    /**
     * @param observed returns the runtime state of a Pod, by UID
     * @param emptyDirs returns the bytes in a Pod's disk-backed emptyDir volumes, by volume name
     * @param emptyDirFiles returns the number of files in those volumes, by volume name
     */
    public PodUsageCollector(
            ContainerRuntime runtime,
            Function<String, ObservedPod> observed,
            Function<Pod, Map<String, Long>> emptyDirs,
            Function<Pod, Map<String, Long>> emptyDirFiles,
            ContainerThreadCounter threads) {
        this.runtime = runtime;
        this.observed = observed;
        this.emptyDirs = emptyDirs;
        this.emptyDirFiles = emptyDirFiles;
        this.threads = threads;
    }

    /**
     * Measures each Pod's usage of the starved resource. Skips Pods that cannot be measured, so
     * that they do not block the eviction of others.
     */
    List<EvictionCandidate> candidates(Collection<Pod> pods, EvictionSignal signal) {
        Function<Pod, EvictionCandidate> measure =
                switch (signal) {
                    case MEMORY -> this::memory;
                    case PIDS -> {
                        var counted = threads.count();
                        yield pod -> threads(pod, counted);
                    }
                    case NODE_DISK, IMAGE_DISK -> this::disk;
                    case NODE_INODES, IMAGE_INODES -> this::files;
                };
        var candidates = new ArrayList<EvictionCandidate>();
        for (var pod : pods) {
            try {
                candidates.add(measure.apply(pod));
            } catch (ContainerRuntimeException unknown) {
                LOG.debug("{} is not measured: {}", PodAccessors.format(pod), unknown.getMessage());
            }
        }
        return candidates;
    }

    private EvictionCandidate threads(Pod pod, Map<String, Long> counted) {
        return new EvictionCandidate(pod, 0, measure(pod, each -> counted.get(each.id())), 0);
    }

    private EvictionCandidate files(Pod pod) {
        var usage = measure(pod, each -> runtime.diskFiles(each.id()));
        long inVolumes =
                emptyDirFiles.apply(pod).values().stream().mapToLong(Long::longValue).sum();
        return new EvictionCandidate(pod, 0, usage, inVolumes);
    }

    private EvictionCandidate memory(Pod pod) {
        var usage =
                measure(
                        pod,
                        container -> {
                            var used = runtime.usage(container.id());
                            return used == null ? null : used.memoryWorkingSetBytes();
                        });
        return new EvictionCandidate(pod, requests(pod).memoryBytes(), usage, 0);
    }

    private EvictionCandidate disk(Pod pod) {
        var storage = storage(pod, true);
        return new EvictionCandidate(
                pod, requests(pod).ephemeralBytes(), storage.containers(), storage.volumes());
    }

    /**
     * Measures a Pod's ephemeral storage usage.
     *
     * @param withContainers whether to include container file systems, which can be slow to measure
     */
    PodStorageUsage storage(Pod pod, boolean withContainers) {
        var usage =
                withContainers
                        ? measure(pod, container -> runtime.diskUsage(container.id()))
                        : Map.<String, Long>of();
        return new PodStorageUsage(usage, emptyDirs.apply(pod));
    }

    private static ComputeResourceAmounts requests(Pod pod) {
        return PodRequests.of(pod);
    }

    private Map<String, Long> measure(Pod pod, Function<Container, @Nullable Long> measure) {
        var usage = new HashMap<String, Long>();
        for (var container : observed.apply(PodAccessors.uid(pod)).running()) {
            var used = measure.apply(container);
            if (used != null) {
                usage.merge(container.name(), used, Long::sum);
            }
        }
        return usage;
    }
}
