package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Set;

/**
 * Describes the engine and its host, for a Node's {@code nodeInfo}.
 *
 * @param name the engine's name as in {@code containerRuntimeVersion}, for example {@code docker}
 * @param osImage the human-readable distribution name
 * @param operatingSystem the Go name, for example {@code linux}
 * @param architecture the Go name, for example {@code amd64}
 * @param features all features not known to be missing; some are detected later
 * @param handlers the runtime handlers that sandboxes may use; empty if the engine does not report
 *     them
 */
public record RuntimeInfo(
        String name,
        String version,
        String apiVersion,
        String osImage,
        String kernelVersion,
        String operatingSystem,
        String architecture,
        int cpus,
        long memoryBytes,
        Set<RuntimeFeature> features,
        List<RuntimeHandler> handlers) {

    public RuntimeInfo {
        requireNonNull(name, "name");
        requireNonNull(version, "version");
        requireNonNull(apiVersion, "apiVersion");
        requireNonNull(osImage, "osImage");
        requireNonNull(kernelVersion, "kernelVersion");
        requireNonNull(operatingSystem, "operatingSystem");
        requireNonNull(architecture, "architecture");
        ArgumentChecks.positive("cpus", cpus);
        ArgumentChecks.positive("memoryBytes", memoryBytes);
        features = Set.copyOf(features);
        handlers = List.copyOf(handlers);
    }
}
