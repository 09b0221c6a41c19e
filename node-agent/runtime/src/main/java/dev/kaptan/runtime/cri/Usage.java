package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ContainerState;
import dev.kaptan.cri.api.Cri.ContainerStats;
import dev.kaptan.cri.api.Cri.ContainerStatsRequest;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.runtime.ContainerDetails;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.RuntimeFailure.Kind;
import dev.kaptan.runtime.kernel.Cgroups;

import org.jspecify.annotations.Nullable;

import java.io.File;

/** Usage as the engine reads it from the kernel. */
final class Usage {

    private final Engine engine;
    private final Containers containers;
    private final Cgroups cgroups = Cgroups.ofHost();

    Usage(Engine engine, Containers containers) {
        this.engine = engine;
        this.containers = containers;
    }

    @Nullable ContainerUsage of(String containerId) {
        ContainerStatus found = Absence.isFine(() -> containers.status(containerId));
        if (found == null || found.getState() != ContainerState.CONTAINER_RUNNING) {
            return null;
        }
        var asked = ContainerStatsRequest.newBuilder().setContainerId(containerId).build();
        var answer =
                Absence.isFine(() -> engine.runtime(Kind.OTHER, cri -> cri.containerStats(asked)));
        return answer == null || !answer.getStats().hasMemory() ? null : read(answer.getStats());
    }

    /** What the CRI has no fields for; null where the engine does not tell the process. */
    @Nullable ContainerDetails details(String containerId) {
        Long pid = Absence.isFine(() -> containers.pid(containerId));
        return pid == null ? null : cgroups.details(pid, containerId);
    }

    @Nullable Long ofDisk(String containerId) {
        ContainerStatus found = Absence.isFine(() -> containers.status(containerId));
        var asked = ContainerStatsRequest.newBuilder().setContainerId(containerId).build();
        var answer =
                found == null
                        ? null
                        : Absence.isFine(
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
                Absence.isFine(() -> engine.runtime(Kind.OTHER, cri -> cri.containerStats(asked)));
        return answer == null
                ? null
                : answer.getStats().getWritableLayer().getInodesUsed().getValue();
    }

    private static ContainerUsage read(ContainerStats stats) {
        return new ContainerUsage(
                Times.instant(stats.getMemory().getTimestamp()),
                stats.getCpu().getUsageCoreNanoSeconds().getValue(),
                stats.getMemory().getWorkingSetBytes().getValue(),
                stats.getMemory().getRssBytes().getValue());
    }
}
