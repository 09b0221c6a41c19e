package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ContainerState;
import dev.kaptan.cri.api.Cri.ContainerStats;
import dev.kaptan.cri.api.Cri.ContainerStatsRequest;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import org.jspecify.annotations.Nullable;

import java.io.File;

/** Usage as the engine reads it from the kernel. */
final class CriStatsProvider {

    private final CriClient engine;
    private final CriContainers containers;
    private final CgroupStatsReader cgroups = CgroupStatsReader.ofHost();

    CriStatsProvider(CriClient engine, CriContainers containers) {
        this.engine = engine;
        this.containers = containers;
    }

    @Nullable ContainerUsage of(String containerId) {
        ContainerStatus found = IgnoreNotFound.isFine(() -> containers.status(containerId));
        if (found == null || found.getState() != ContainerState.CONTAINER_RUNNING) {
            return null;
        }
        var asked = ContainerStatsRequest.newBuilder().setContainerId(containerId).build();
        var answer =
                IgnoreNotFound.isFine(() -> engine.runtime(Kind.OTHER, cri -> cri.containerStats(asked)));
        return answer == null || !answer.getStats().hasMemory() ? null : read(answer.getStats());
    }

    /** What the CRI has no fields for; null where the engine does not tell the process. */
    @Nullable ExtendedContainerStats details(String containerId) {
        Long pid = IgnoreNotFound.isFine(() -> containers.pid(containerId));
        return pid == null ? null : cgroups.details(pid, containerId);
    }

    @Nullable Long ofDisk(String containerId) {
        ContainerStatus found = IgnoreNotFound.isFine(() -> containers.status(containerId));
        var asked = ContainerStatsRequest.newBuilder().setContainerId(containerId).build();
        var answer =
                found == null
                        ? null
                        : IgnoreNotFound.isFine(
                                () -> engine.runtime(Kind.OTHER, cri -> cri.containerStats(asked)));
        return found == null || answer == null
                ? null
                : answer.getStats().getWritableLayer().getUsedBytes().getValue()
                        + new File(found.getLogPath()).length();
    }

    /** The engine counts every few seconds. */
    @Nullable Long files(String containerId) {
        var asked = ContainerStatsRequest.newBuilder().setContainerId(containerId).build();
        var answer =
                IgnoreNotFound.isFine(() -> engine.runtime(Kind.OTHER, cri -> cri.containerStats(asked)));
        return answer == null
                ? null
                : answer.getStats().getWritableLayer().getInodesUsed().getValue();
    }

    private static ContainerUsage read(ContainerStats stats) {
        return new ContainerUsage(
                CriTimestamps.instant(stats.getMemory().getTimestamp()),
                stats.getCpu().getUsageCoreNanoSeconds().getValue(),
                stats.getMemory().getWorkingSetBytes().getValue(),
                stats.getMemory().getRssBytes().getValue());
    }
}
