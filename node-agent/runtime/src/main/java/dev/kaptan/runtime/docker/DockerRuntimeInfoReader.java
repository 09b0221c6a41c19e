package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.Version;

import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.RuntimeInfo;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the engine's information about itself and its host. */
final class DockerRuntimeInfoReader {

    private static final String CONTAINERD_ROOT = "/var/lib/containerd";

    private final DockerEngineClient engine;
    private final HostFeatureDetector detector;

    DockerRuntimeInfoReader(DockerEngineClient engine, HostFeatureDetector detector) {
        this.engine = engine;
        this.detector = detector;
    }

    RuntimeInfo read() {
        JsonNode response = DockerRuntimeHandlers.info(engine);
        Info info = engine.json().convertValue(response, Info.class);
        Version version =
                DockerExceptionTranslator.translated(
                        Kind.OTHER, () -> engine.commands().versionCmd().exec());
        detector.detectInBackground();
        return new RuntimeInfo(
                engine.isPodman() ? "podman" : "docker",
                text(version.getVersion()),
                text(version.getApiVersion()) + ".0",
                text(info.getOperatingSystem()),
                text(info.getKernelVersion()),
                text(info.getOsType()),
                GoArchitectures.architecture(text(info.getArchitecture())),
                Objects.requireNonNullElse(info.getNCPU(), 1),
                Objects.requireNonNullElse(info.getMemTotal(), 1L),
                features(info),
                DockerRuntimeHandlers.of(response));
    }

    CgroupDriver cgroupDriver() {
        return cgroupDriver(DockerRuntimeHandlers.info(engine));
    }

    /** The cgroups of a rootless engine are below its user's, where root must not manage them. */
    static CgroupDriver cgroupDriver(JsonNode info) {
        var directory = info.path("DockerRootDir").asText();
        if (directory.isEmpty() || !Files.isDirectory(Path.of(directory)) || isRootless(info)) {
            return CgroupDriver.UNKNOWN;
        }
        return switch (info.path("CgroupDriver").asText()) {
            case "cgroupfs" -> CgroupDriver.CGROUPFS;
            case "systemd" -> CgroupDriver.SYSTEMD;
            default -> CgroupDriver.UNKNOWN;
        };
    }

    static boolean isSnap(JsonNode info) {
        return info.path("DockerRootDir").asText().startsWith("/var/snap/");
    }

    /** Returns where the images are. The host's containerd keeps them outside Docker's data. */
    static String imageDirectory(JsonNode info, Path containerdConfig) {
        if (!info.path("DriverStatus").toString().contains("io.containerd.snapshotter")
                || !info.at("/Containerd/Address")
                        .asText()
                        .matches("(/var)?/run/containerd/containerd\\.sock")) {
            return info.path("DockerRootDir").asText();
        }
        try {
            return FileLimit.SETTINGS.readLines(containerdConfig).stream()
                    .takeWhile(line -> !line.strip().startsWith("["))
                    .map(Pattern.compile("\\s*root\\s*=\\s*[\"'](.+?)[\"'].*")::matcher)
                    .filter(Matcher::matches)
                    .map(root -> root.group(1))
                    .findFirst()
                    .orElse(CONTAINERD_ROOT);
        } catch (IOException withoutConfig) {
            return CONTAINERD_ROOT;
        }
    }

    static boolean isRootless(JsonNode info) {
        return info.path("SecurityOptions").toString().contains("name=rootless");
    }

    private Set<RuntimeFeature> features(Info info) {
        var supported = EnumSet.allOf(RuntimeFeature.class);
        supported.removeIf(feature -> !detector.has(feature) || !supports(info, feature));
        return supported;
    }

    private boolean supports(Info info, RuntimeFeature feature) {
        return switch (feature) {
            case NEGATIVE_OOM_SCORE, PRIVILEGED, CGROUPS, USER_IDS, HUGE_PAGE_LIMIT -> true;
            case PERSISTENT_CONTAINERS -> true;
            case SECCOMP -> supportsSeccomp(info.getSecurityOptions());
            // Podman does not report these two reliably.
            case MEMORY_LIMIT -> engine.isPodman() || Boolean.TRUE.equals(info.getMemoryLimit());
            case CPU_QUOTA -> engine.isPodman() || Boolean.TRUE.equals(info.getCpuCfsQuota());
            case SUPPLEMENTAL_GROUPS_POLICY -> false; // Docker has no such option
            case CDI -> false; // only since Docker 28, and through a different mechanism
        };
    }

    private static boolean supportsSeccomp(@Nullable List<String> options) {
        return options != null && options.stream().anyMatch(o -> o.startsWith("name=seccomp"));
    }

    private static String text(@Nullable String value) {
        return Objects.requireNonNullElse(value, "unknown");
    }
}
