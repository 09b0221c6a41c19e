package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.command.InspectContainerResponse;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.host.DirectoryUsage;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.runtime.http.EngineResponse;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/**
 * Reads container usage from cgroup files, or from Docker's slower stats API if the agent cannot
 * see those files.
 */
final class DockerStatsProvider {

    private final DockerEngineClient engine;
    private final CgroupStatsReader cgroups;
    private final Clock clock;

    DockerStatsProvider(DockerEngineClient engine, CgroupStatsReader cgroups, Clock clock) {
        this.engine = engine;
        this.cgroups = cgroups;
        this.clock = clock;
    }

    @Nullable ContainerUsage of(String containerId) {
        InspectContainerResponse found = ContainerInspector.find(engine, containerId);
        if (found == null || !Boolean.TRUE.equals(found.getState().getRunning())) {
            return null;
        }
        Long pid = found.getState().getPidLong();
        ContainerUsage usage =
                pid == null ? null : cgroups.usage(pid, containerId, clock.instant());
        return usage == null ? queryEngine(containerId) : usage;
    }

    /**
     * Reads a container's extended statistics from its cgroup. Returns null if the agent cannot see
     * the cgroup files.
     */
    @Nullable ExtendedContainerStats details(String containerId) {
        InspectContainerResponse found = ContainerInspector.find(engine, containerId);
        Long pid = found == null ? null : found.getState().getPidLong();
        return pid == null || pid == 0 ? null : cgroups.details(pid, containerId);
    }

    /**
     * Returns the size of a container's writable layer, plus its log if the agent can read that
     * file.
     */
    @Nullable Long diskUsage(String containerId) {
        EngineResponse engineResponse =
                engine.http().call("GET", "/containers/" + containerId + "/json?size=true", null);
        if (engineResponse.getStatusCode() == 404) {
            return null;
        }
        DockerExceptionTranslator.check(Kind.OTHER, engineResponse);
        JsonNode found = engine.tree(engineResponse);
        return found.path("SizeRw").asLong() + new File(found.path("LogPath").asText()).length();
    }

    /** Counts the files of the writable layer, as far as the agent can read it. */
    @Nullable Long files(String containerId) {
        EngineResponse engineResponse =
                engine.http().call("GET", "/containers/" + containerId + "/json", null);
        if (engineResponse.getStatusCode() == 404) {
            return null;
        }
        DockerExceptionTranslator.check(Kind.OTHER, engineResponse);
        Path layer = writableLayer(containerId, engine.tree(engineResponse));
        return layer != null && Files.isReadable(layer) ? DirectoryUsage.files(layer) : null;
    }

    /** With the containerd image store, only the container's process knows it. */
    private @Nullable Path writableLayer(String containerId, JsonNode container) {
        String named = container.at("/GraphDriver/Data/UpperDir").asText();
        if (!named.isEmpty()) {
            return Path.of(named);
        }
        long pid = container.at("/State/Pid").asLong();
        boolean visible = cgroups.usage(pid, containerId, clock.instant()) != null;
        return visible ? HostMounts.writableLayerOf(pid) : null;
    }

    /**
     * Reads the usage from Docker's stats API. The call takes a second, so it is exempt from the
     * concurrent call limit.
     */
    private @Nullable ContainerUsage queryEngine(String containerId) {
        EngineResponse engineResponse =
                engine.http()
                        .longRunningCall(
                                "GET",
                                "/containers/" + containerId + "/stats?stream=false&one-shot=true",
                                Duration.ZERO);
        if (engineResponse.getStatusCode() == 404) {
            return null;
        }
        DockerExceptionTranslator.check(Kind.OTHER, engineResponse);
        return read(engine.tree(engineResponse));
    }

    private @Nullable ContainerUsage read(JsonNode stats) {
        JsonNode memory = stats.path("memory_stats");
        if (!memory.has("usage")) {
            return null;
        }
        JsonNode detail = memory.path("stats");
        long inactive = first(detail, "inactive_file", "total_inactive_file");
        return new ContainerUsage(
                clock.instant(),
                stats.path("cpu_stats").path("cpu_usage").path("total_usage").asLong(),
                Math.max(0, memory.path("usage").asLong() - inactive),
                first(detail, "anon", "total_rss"));
    }

    /** Reads a statistic by its cgroup v2 or v1 name. */
    private static long first(JsonNode stats, String second, String first) {
        return stats.path(stats.has(first) ? first : second).asLong();
    }
}
