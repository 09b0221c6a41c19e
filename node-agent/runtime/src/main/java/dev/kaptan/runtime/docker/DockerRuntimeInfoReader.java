package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.RuntimeInfo;
import dev.kaptan.runtime.adapter.GoArchitectures;
import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.Version;


import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Reads what the engine says of itself and its host. */
final class DockerRuntimeInfoReader {

    private final DockerEngineClient engine;
    private final HostFeatureDetector abilities;

    DockerRuntimeInfoReader(DockerEngineClient engine, HostFeatureDetector abilities) {
        this.engine = engine;
        this.abilities = abilities;
    }

    RuntimeInfo read() {
        JsonNode answer = DockerRuntimeHandlers.info(engine);
        Info info = engine.json().convertValue(answer, Info.class);
        Version version =
                DockerExceptionTranslator.translated(Kind.OTHER, () -> engine.commands().versionCmd().exec());
        abilities.tryInBackground();
        return new RuntimeInfo(
                "docker",
                text(version.getVersion()),
                text(version.getApiVersion()) + ".0",
                text(info.getOperatingSystem()),
                text(info.getKernelVersion()),
                text(info.getOsType()),
                GoArchitectures.architecture(text(info.getArchitecture())),
                Objects.requireNonNullElse(info.getNCPU(), 1),
                Objects.requireNonNullElse(info.getMemTotal(), 1L),
                abilities(info),
                DockerRuntimeHandlers.of(answer));
    }

    private Set<RuntimeFeature> abilities(Info info) {
        var able = EnumSet.allOf(RuntimeFeature.class);
        able.removeIf(ability -> !abilities.has(ability) || !offers(info, ability));
        return able;
    }

    private static boolean offers(Info info, RuntimeFeature ability) {
        return switch (ability) {
            case NEGATIVE_OOM_SCORE, PRIVILEGED, HUGE_PAGE_LIMIT -> true;
            case SECCOMP -> offersSeccomp(info.getSecurityOptions());
            case MEMORY_LIMIT -> Boolean.TRUE.equals(info.getMemoryLimit());
            case CPU_QUOTA -> Boolean.TRUE.equals(info.getCpuCfsQuota());
            case CDI -> false; // since 28 only, and by another way
        };
    }

    private static boolean offersSeccomp(@Nullable List<String> options) {
        return options != null && options.stream().anyMatch(o -> o.startsWith("name=seccomp"));
    }

    private static String text(@Nullable String value) {
        return Objects.requireNonNullElse(value, "unknown");
    }
}
