package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotFoundException;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.adapter.RecursiveReadOnlyCheck;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.http.DockerErrorMessages;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Manages the containers of Pods, each joined to its sandbox. */
final class DockerContainerClient {

    private static final int MAX_STOP_SECONDS = 600;

    private final DockerEngineClient engine;
    private final HostFeatureDetector features;
    private final DockerImageClient images;
    private final DockerContainerConfigurer configurer;
    private final PodmanContainerConfigurer podman = new PodmanContainerConfigurer();
    private final DockerContainerStarter starter;
    private final ContainerRemover remover;
    private final ContainerInspector<Container> inspections;

    DockerContainerClient(
            DockerEngineClient engine,
            DockerSettings settings,
            HostFeatureDetector features,
            DockerImageClient images,
            DockerContainerStarter starter) {
        this.engine = engine;
        this.features = features;
        this.images = images;
        this.configurer = new DockerContainerConfigurer(settings.node(), settings.logs(), features);
        this.starter = starter;
        this.remover = new ContainerRemover(engine);
        this.inspections =
                new ContainerInspector<>(
                        engine,
                        Map.of(
                                RuntimeLabels.NODE,
                                settings.node(),
                                RuntimeLabels.TYPE,
                                DockerContainerConfigurer.TYPE),
                        DockerContainerClient::read);
    }

    List<Container> list() {
        return inspections.list();
    }

    void invalidate(String id) {
        inspections.invalidate(id);
    }

    @Nullable Container find(String id) {
        return inspections.inspect(id);
    }

    private static Container read(InspectContainerResponse found) {
        var labels = new RuntimeLabels(found.getConfig().getLabels());
        return new Container(
                found.getId(),
                labels.sandboxId(),
                labels.pod(),
                labels.containerName(),
                labels.attempt(),
                Objects.requireNonNullElse(labels.imageDigest(), found.getImageId()),
                labels.image(),
                DockerContainerStateConverter.of(found),
                labels.userLabels(),
                DockerContainerStateConverter.created(found));
    }

    String create(String sandboxId, ContainerSpec spec) {
        if (spec.security().privileged()) {
            features.requirePrivileged();
        }
        InspectContainerResponse sandbox = ContainerInspector.find(engine, sandboxId);
        if (sandbox == null) {
            throw ContainerRuntimeException.notFound(sandboxId);
        }
        var labels = new RuntimeLabels(sandbox.getConfig().getLabels());
        RecursiveReadOnlyCheck.check(
                spec, labels, () -> DockerRuntimeHandlers.of(DockerRuntimeHandlers.info(engine)));
        return DockerExceptionTranslator.translated(
                Kind.CREATE, () -> send(sandboxId, sandbox, spec));
    }

    private String send(String sandboxId, InspectContainerResponse sandbox, ContainerSpec spec) {
        var command = engine.commands().createContainerCmd("");
        configurer.fill(
                command, sandboxId, new RuntimeLabels(sandbox.getConfig().getLabels()), spec);
        var digest = images.repositoryDigest(spec.imageId(), spec.imageReference());
        if (digest != null) {
            Objects.requireNonNull(command.getLabels()).put(RuntimeLabels.IMAGE_DIGEST, digest);
        }
        var grace = spec.labels().get(RuntimeLabels.GRACE_SECONDS);
        if (grace != null) { // for the shutdown of the engine
            command.withStopTimeout(Math.clamp(Long.parseLong(grace), 1, MAX_STOP_SECONDS));
        }
        command.getHostConfig().withCgroupParent(sandbox.getHostConfig().getCgroupParent());
        return engine.isPodman()
                ? podman.create(command, sandbox, spec, () -> send(command, spec))
                : send(command, spec);
    }

    private String send(CreateContainerCmd command, ContainerSpec spec) {
        try {
            return command.exec().getId();
        } catch (NotFoundException e) {
            throw ContainerRuntimeException.of(
                    Kind.IMAGE_NOT_FOUND, DockerErrorMessages.message(e), e);
        } catch (ConflictException | InternalServerErrorException e) {
            // Docker reports a name that is in use as a conflict, and Podman as its own error.
            if (!removeNeverStarted(command.getName(), spec)) {
                throw e;
            }
            return command.exec().getId();
        }
    }

    /**
     * Removes a container with this name that was created but never started, as after an agent
     * crash.
     */
    private boolean removeNeverStarted(@Nullable String name, ContainerSpec spec) {
        InspectContainerResponse found =
                name == null ? null : ContainerInspector.find(engine, name);
        if (found == null || !"created".equals(found.getState().getStatus())) {
            return false;
        }
        Map<String, String> labels = found.getConfig().getLabels();
        if (labels == null || !new RuntimeLabels(labels).pod().equals(spec.pod())) {
            return false;
        }
        remover.remove(found.getId());
        return true;
    }

    void start(String id) {
        starter.start(id);
    }

    void stop(String id, Duration grace) {
        remover.stop(id, grace);
    }

    /**
     * Updates a container's resources. The memory-plus-swap limit changes with the memory limit,
     * because Docker rejects a memory limit above it.
     */
    void update(String id, ContainerResources resources) {
        var command =
                engine.commands().updateContainerCmd(id).withCpuShares((int) resources.cpuShares());
        if (resources.cpuQuotaMicros() > 0) {
            command.withCpuQuota(resources.cpuQuotaMicros())
                    .withCpuPeriod(resources.cpuPeriodMicros());
        }
        if (resources.memoryLimitBytes() > 0) {
            command.withMemory(resources.memoryLimitBytes())
                    .withMemorySwap(resources.memoryLimitBytes());
        }
        DockerExceptionTranslator.translated(Kind.OTHER, command::exec);
    }

    void remove(String id) {
        remover.remove(id);
    }
}
