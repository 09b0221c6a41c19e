package dev.kaptan.agent.pressure;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.Amounts;
import dev.kaptan.agent.spec.PodFacts;
import dev.kaptan.agent.spec.PodRequests;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.RuntimeFailure;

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

/** Measures what Pods use. */
public final class PodUsages {
    private static final Logger LOG = LoggerFactory.getLogger(PodUsages.class);

    private final ContainerRuntime runtime;
    private final Function<String, ObservedPod> observed;
    private final Function<Pod, Map<String, Long>> emptyDirs;
    private final Function<Pod, Map<String, Long>> emptyDirFiles;
    private final ContainerThreads threads;

    /**
     * @param observed what the runtime has of a Pod, by its uid
     * @param emptyDirs bytes in volumes of this type that lie on disk, by name
     * @param emptyDirFiles how many files they hold
     */
    public PodUsages(
            ContainerRuntime runtime,
            Function<String, ObservedPod> observed,
            Function<Pod, Map<String, Long>> emptyDirs,
            Function<Pod, Map<String, Long>> emptyDirFiles,
            ContainerThreads threads) {
        this.runtime = runtime;
        this.observed = observed;
        this.emptyDirs = emptyDirs;
        this.emptyDirFiles = emptyDirFiles;
        this.threads = threads;
    }

    /** Without Pods that cannot be measured, which must not keep the others from going. */
    List<Candidate> candidates(Collection<Pod> pods, Signal signal) {
        Function<Pod, Candidate> measure =
                switch (signal) {
                    case MEMORY -> this::memory;
                    case PIDS -> {
                        var counted = threads.count();
                        yield pod -> threads(pod, counted);
                    }
                    case NODE_DISK, IMAGE_DISK -> this::disk;
                    case NODE_INODES, IMAGE_INODES -> this::files;
                };
        var candidates = new ArrayList<Candidate>();
        for (var pod : pods) {
            try {
                candidates.add(measure.apply(pod));
            } catch (RuntimeFailure unknown) {
                LOG.debug("{} is not measured: {}", PodFacts.format(pod), unknown.getMessage());
            }
        }
        return candidates;
    }

    private Candidate threads(Pod pod, Map<String, Long> counted) {
        return new Candidate(pod, 0, measure(pod, each -> counted.get(each.id())), 0);
    }

    private Candidate files(Pod pod) {
        var usage = measure(pod, each -> runtime.diskFiles(each.id()));
        long inVolumes =
                emptyDirFiles.apply(pod).values().stream().mapToLong(Long::longValue).sum();
        return new Candidate(pod, 0, usage, inVolumes);
    }

    private Candidate memory(Pod pod) {
        var usage =
                measure(
                        pod,
                        container -> {
                            var used = runtime.usage(container.id());
                            return used == null ? null : used.memoryWorkingSetBytes();
                        });
        return new Candidate(pod, requests(pod).memoryBytes(), usage, 0);
    }

    private Candidate disk(Pod pod) {
        var storage = storage(pod, true);
        return new Candidate(
                pod, requests(pod).diskBytes(), storage.containers(), storage.volumes());
    }

    /**
     * @param withContainers whether to measure them, which the engine may find hard, or volumes
     *     only
     */
    PodStorage storage(Pod pod, boolean withContainers) {
        var usage =
                withContainers
                        ? measure(pod, container -> runtime.diskUsage(container.id()))
                        : Map.<String, Long>of();
        return new PodStorage(usage, emptyDirs.apply(pod));
    }

    private static Amounts requests(Pod pod) {
        return PodRequests.of(pod);
    }

    private Map<String, Long> measure(Pod pod, Function<Container, @Nullable Long> measure) {
        var usage = new HashMap<String, Long>();
        for (var container : observed.apply(PodFacts.uid(pod)).running()) {
            var used = measure.apply(container);
            if (used != null) {
                usage.merge(container.name(), used, Long::sum);
            }
        }
        return usage;
    }
}
