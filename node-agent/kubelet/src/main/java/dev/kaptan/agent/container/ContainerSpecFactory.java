package dev.kaptan.agent.container;

import dev.kaptan.agent.environment.VariableExpansion;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.Mount;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds the runtime spec from which a container is created. */
public final class ContainerSpecFactory {
    private final long nodeMemory;
    private final SeccompProfileLoader seccompProfiles;

    /**
     * @param nodeMemory the node's memory in bytes
     */
    public ContainerSpecFactory(long nodeMemory, SeccompProfileLoader seccompProfiles) {
        this.nodeMemory = nodeMemory;
        this.seccompProfiles = seccompProfiles;
    }

    /**
     * The settings that differ between instances of a container.
     *
     * @param round the number of RestartAllContainers restarts so far
     * @param mounts all mounts, starting with the container's {@code volumeMounts} in spec order
     * @param volumeGroups the supplemental groups that PersistentVolumes add
     */
    public record InstanceConfig(
            int attempt,
            int round,
            Image image,
            Map<String, String> env,
            List<Mount> mounts,
            List<Long> volumeGroups) {}

    public ContainerSpec of(Pod pod, PodContainer container, InstanceConfig instanceConfig) {
        var spec = container.spec();
        return new ContainerSpec(
                PodAccessors.identity(pod),
                container.name(),
                instanceConfig.attempt(),
                instanceConfig.image().id(),
                container.image(),
                expanded(spec.getCommand(), instanceConfig.env()),
                expanded(spec.getArgs(), instanceConfig.env()),
                instanceConfig.env().entrySet().stream()
                        .map(e -> new EnvironmentVariable(e.getKey(), e.getValue()))
                        .toList(),
                spec.getWorkingDir() == null || spec.getWorkingDir().isEmpty()
                        ? null
                        : spec.getWorkingDir(),
                instanceConfig.mounts(),
                CgroupResourceCalculator.of(pod, container, nodeMemory),
                new SecurityContextMerger(pod, container, instanceConfig.image(), seccompProfiles)
                        .merge(instanceConfig.volumeGroups()),
                Boolean.TRUE.equals(spec.getStdin()),
                Boolean.TRUE.equals(spec.getStdinOnce()),
                Boolean.TRUE.equals(spec.getTty()),
                spec.getLifecycle() == null ? null : spec.getLifecycle().getStopSignal(),
                labels(pod, container, instanceConfig),
                null,
                List.of());
    }

    private static @Nullable List<String> expanded(
            @Nullable List<String> words, Map<String, String> env) {
        return words == null || words.isEmpty() ? null : VariableExpansion.expandAll(words, env);
    }

    private static String recursiveMounts(List<Mount> mounts) {
        return IntStream.range(0, mounts.size())
                .filter(place -> mounts.get(place).recursiveReadOnly())
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(","));
    }

    private static Map<String, String> labels(
            Pod pod, PodContainer container, InstanceConfig instanceConfig) {
        var spec = container.spec();
        var labels = new HashMap<String, String>();
        labels.put(ContainerLabels.HASH, container.hash());
        labels.put(ContainerLabels.SIZE, ResizableResources.of(container).text());
        labels.put(
                ContainerLabels.GRACE_SECONDS,
                Long.toString(PodAccessors.gracePeriod(pod).toSeconds()));
        if (instanceConfig.round() > 0) {
            labels.put(ContainerLabels.ROUND, Integer.toString(instanceConfig.round()));
        }
        var recursive = recursiveMounts(instanceConfig.mounts());
        if (!recursive.isEmpty()) {
            labels.put(ContainerLabels.RECURSIVE_READ_ONLY, recursive);
        }
        if (spec.getTerminationMessagePath() != null) {
            labels.put(ContainerLabels.TERMINATION_MESSAGE_PATH, spec.getTerminationMessagePath());
        }
        if (spec.getTerminationMessagePolicy() != null) {
            labels.put(
                    ContainerLabels.TERMINATION_MESSAGE_POLICY, spec.getTerminationMessagePolicy());
        }
        return labels;
    }
}
