package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ContainerState;
import dev.kaptan.cri.api.Cri.ContainerStats;
import dev.kaptan.cri.api.Cri.ContainerStatsRequest;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.cgroup.HostCapabilities;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.util.function.Supplier;

/** Reads container resource usage through the CRI. */
final class CriStatsProvider {

    private final CriClient criClient;
    private final CriContainerClient containers;
    private final Supplier<HostCapabilities> host;
    private final CgroupStatsReader cgroups = CgroupStatsReader.ofHost();

    CriStatsProvider(
            CriClient criClient, CriContainerClient containers, Supplier<HostCapabilities> host) {
        this.host = host;
        this.criClient = criClient;
        this.containers = containers;
    }

    @Nullable ContainerUsage of(String containerId) {
        if (!host.get().has(HostCapabilities.MEMORY)) {
            return null; // containerd would report the usage of its own cgroup
        }
        ContainerStatus found = IgnoreNotFound.orNull(() -> containers.status(containerId));
        if (found == null || found.getState() != ContainerState.CONTAINER_RUNNING) {
            return null;
        }
        var request = ContainerStatsRequest.newBuilder().setContainerId(containerId).build();
        var response =
                IgnoreNotFound.orNull(
                        () -> criClient.runtime(Kind.OTHER, cri -> cri.containerStats(request)));
        return response == null || !response.getStats().hasMemory()
                ? null
                : read(response.getStats());
    }

    /**
     * Reads a container's extended statistics from its cgroup. Returns null if the engine does not
     * report its PID.
     */
    @Nullable ExtendedContainerStats details(String containerId) {
        Long pid = IgnoreNotFound.orNull(() -> containers.pid(containerId));
        return pid == null ? null : cgroups.details(pid, containerId);
    }

    @Nullable Long diskUsage(String containerId) {
        ContainerStatus found = IgnoreNotFound.orNull(() -> containers.status(containerId));
        var request = ContainerStatsRequest.newBuilder().setContainerId(containerId).build();
        var response =
                found == null
                        ? null
                        : IgnoreNotFound.orNull(() ->
                                criClient.runtime(Kind.OTHER, cri -> cri.containerStats(request)));
        return found == null || response == null
                ? null
                : response.getStats().getWritableLayer().getUsedBytes().getValue()
                        + new File(found.getLogPath()).length();
    }

    /** Returns the inodes used by the writable layer, which the engine counts every few seconds. */
    @Nullable Long files(String containerId) {
        var request = ContainerStatsRequest.newBuilder().setContainerId(containerId).build();
        var response =
                IgnoreNotFound.orNull(
                        () -> criClient.runtime(Kind.OTHER, cri -> cri.containerStats(request)));
        return response == null
                ? null
                : response.getStats().getWritableLayer().getInodesUsed().getValue();
    }

    private static ContainerUsage read(ContainerStats stats) {
        return new ContainerUsage(
                CriTimestamps.instant(stats.getMemory().getTimestamp()),
                stats.getCpu().getUsageCoreNanoSeconds().getValue(),
                stats.getMemory().getWorkingSetBytes().getValue(),
                stats.getMemory().getRssBytes().getValue());
    }
}
