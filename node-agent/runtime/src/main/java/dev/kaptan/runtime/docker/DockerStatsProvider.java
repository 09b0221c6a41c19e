package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerUsage;
import dev.kaptan.runtime.ExtendedContainerStats;
import dev.kaptan.runtime.adapter.ProcessResult;
import dev.kaptan.runtime.http.EngineResponse;
import dev.kaptan.runtime.kernel.CgroupStatsReader;
import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.command.InspectContainerResponse;


import org.jspecify.annotations.Nullable;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/**
 * Usage from the kernel's files, which costs nothing; from the engine, which takes a moment, where
 * the agent does not see them.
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
        return usage == null ? askEngine(containerId) : usage;
    }

    /** What only the kernel tells; null where the agent does not see its files. */
    @Nullable ExtendedContainerStats details(String containerId) {
        InspectContainerResponse found = ContainerInspector.find(engine, containerId);
        Long pid = found == null ? null : found.getState().getPidLong();
        return pid == null || pid == 0 ? null : cgroups.details(pid, containerId);
    }

    /** The engine counts the layer; the log is the agent's to read where it may. */
    @Nullable Long ofDisk(String containerId) {
        EngineResponse reply =
                engine.http().call("GET", "/containers/" + containerId + "/json?size=true", null);
        if (reply.getStatusCode() == 404) {
            return null;
        }
        DockerExceptionTranslator.check(Kind.OTHER, reply);
        JsonNode found = engine.tree(reply);
        return found.path("SizeRw").asLong() + new File(found.path("LogPath").asText()).length();
    }

    /** Of the layer on top of the image, as far as the agent may read it. */
    @Nullable Long files(String containerId) {
        EngineResponse reply = engine.http().call("GET", "/containers/" + containerId + "/json", null);
        if (reply.getStatusCode() == 404) {
            return null;
        }
        DockerExceptionTranslator.check(Kind.OTHER, reply);
        String layer = engine.tree(reply).at("/GraphDriver/Data/UpperDir").asText();
        if (layer.isEmpty() || !Files.isReadable(Path.of(layer))) {
            return null;
        }
        ProcessResult counted = ProcessResult.of("du", "--inodes", "-sx", layer);
        return counted.succeeded()
                ? Long.valueOf(counted.lines().getLast().split("\\s", 2)[0])
                : null;
    }

    /** Docker takes a second for it, in which other calls must not wait for their turn. */
    private @Nullable ContainerUsage askEngine(String containerId) {
        EngineResponse reply =
                engine.http()
                        .patientCall(
                                "GET",
                                "/containers/" + containerId + "/stats?stream=false&one-shot=true",
                                Duration.ZERO);
        if (reply.getStatusCode() == 404) {
            return null;
        }
        DockerExceptionTranslator.check(Kind.OTHER, reply);
        return read(engine.tree(reply));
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

    /** The name of cgroup v2, or else the one of v1. */
    private static long first(JsonNode stats, String second, String first) {
        return stats.path(stats.has(first) ? first : second).asLong();
    }
}
