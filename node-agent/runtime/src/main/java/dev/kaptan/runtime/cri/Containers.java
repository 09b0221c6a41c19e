package dev.kaptan.runtime.cri;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.kaptan.cri.api.Cri.ContainerFilter;
import dev.kaptan.cri.api.Cri.ContainerState;
import dev.kaptan.cri.api.Cri.ContainerStatus;
import dev.kaptan.cri.api.Cri.ContainerStatusRequest;
import dev.kaptan.cri.api.Cri.CreateContainerRequest;
import dev.kaptan.cri.api.Cri.ListContainersRequest;
import dev.kaptan.cri.api.Cri.PodSandboxConfig;
import dev.kaptan.cri.api.Cri.RemoveContainerRequest;
import dev.kaptan.cri.api.Cri.StartContainerRequest;
import dev.kaptan.cri.api.Cri.StopContainerRequest;
import dev.kaptan.cri.api.Cri.UpdateContainerResourcesRequest;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Resources;
import dev.kaptan.runtime.RuntimeFailure;
import dev.kaptan.runtime.RuntimeFailure.Kind;
import dev.kaptan.runtime.adapter.Labels;
import dev.kaptan.runtime.adapter.LastingStates;
import dev.kaptan.runtime.adapter.LastingStates.Listed;
import dev.kaptan.runtime.adapter.RecursiveMounts;
import dev.kaptan.runtime.cri.log.LogFiles;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The containers of this node's pods. */
final class Containers {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Engine engine;
    private final String node;
    private final Sandboxes sandboxes;
    private final Starts starts;
    private final ContainerRequest request;
    private final SeccompProfiles profiles;
    private final Handlers handlers;
    private final LastingStates<Container> states = new LastingStates<>(this::find);

    Containers(Engine engine, CriSettings settings, Sandboxes sandboxes, Starts starts) {
        this.engine = engine;
        this.node = settings.node();
        this.sandboxes = sandboxes;
        this.starts = starts;
        this.request = new ContainerRequest(settings.node());
        this.profiles = new SeccompProfiles(settings.logDirectory());
        this.handlers = new Handlers(engine, settings.runtimeHandler());
    }

    List<Container> list() {
        var ofNode = ContainerFilter.newBuilder().putLabelSelector(Labels.NODE, node);
        return states.read(
                listed(ofNode).stream()
                        .map(found -> new Listed(found.getId(), found.getState().name(), true))
                        .toList());
    }

    private List<dev.kaptan.cri.api.Cri.Container> listed(ContainerFilter.Builder filter) {
        var asked = ListContainersRequest.newBuilder().setFilter(filter).build();
        return engine.runtime(Kind.OTHER, cri -> cri.listContainers(asked)).getContainersList();
    }

    void invalidate(String id) {
        states.invalidate(id);
    }

    @Nullable Container find(String id) {
        ContainerStatus found = Absence.isFine(() -> status(id));
        return found == null || !node.equals(found.getLabelsOrDefault(Labels.NODE, ""))
                ? null
                : read(found);
    }

    /** Fails with {@link Kind#NOT_FOUND} if there is none of that id. */
    ContainerStatus status(String id) {
        var asked = ContainerStatusRequest.newBuilder().setContainerId(id).build();
        return engine.runtime(Kind.OTHER, cri -> cri.containerStatus(asked)).getStatus();
    }

    /**
     * The container's first process; null if it has none. containerd and CRI-O tell it in what
     * their verbose answers have as {@code info}. Fails as {@link #status}.
     */
    @Nullable Long pid(String id) {
        var asked = ContainerStatusRequest.newBuilder().setContainerId(id).setVerbose(true).build();
        var answer = engine.runtime(Kind.OTHER, cri -> cri.containerStatus(asked));
        try {
            long pid = JSON.readTree(answer.getInfoOrDefault("info", "{}")).path("pid").asLong();
            return pid > 0 ? pid : null;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    private static Container read(ContainerStatus found) {
        var labels = new Labels(found.getLabelsMap());
        return new Container(
                found.getId(),
                labels.sandboxId(),
                labels.pod(),
                labels.containerName(),
                labels.attempt(),
                Images.id(found.getImageRef()),
                labels.image(),
                States.of(found),
                labels.others(),
                Times.instant(found.getCreatedAt()));
    }

    String create(String sandboxId, ContainerSpec spec) {
        PodSandboxConfig sandbox = SandboxRequest.configOf(sandboxes.status(sandboxId));
        RecursiveMounts.check(spec, new Labels(sandbox.getLabelsMap()), handlers::list);
        return profiles.with(
                spec.security().seccompProfile(),
                profile -> {
                    var asked =
                            CreateContainerRequest.newBuilder()
                                    .setPodSandboxId(sandboxId)
                                    .setSandboxConfig(sandbox)
                                    .setConfig(request.config(sandboxId, sandbox, spec, profile))
                                    .build();
                    return create(asked);
                });
    }

    private String create(CreateContainerRequest asked) {
        try {
            return send(asked);
        } catch (RuntimeFailure e) {
            if (e.kind() == Kind.NOT_FOUND) { // the sandbox was there a moment ago
                throw RuntimeFailure.of(Kind.IMAGE_NOT_FOUND, String.valueOf(e.getMessage()), e);
            }
            if (!makeRoom(asked)) {
                throw e;
            }
            return send(asked);
        }
    }

    private String send(CreateContainerRequest asked) {
        Path log =
                Path.of(asked.getSandboxConfig().getLogDirectory(), asked.getConfig().getLogPath());
        LogFiles.makeDirectories(log);
        try {
            return engine.runtime(Kind.CREATE, cri -> cri.createContainer(asked)).getContainerId();
        } catch (RuntimeFailure e) {
            LogFiles.removeDirectories(log);
            throw e;
        }
    }

    /**
     * Removes a container that a crash between creation and start left behind and that still has
     * the name. Returns false if the name conflicts with something else.
     */
    private boolean makeRoom(CreateContainerRequest asked) {
        var ofSandbox = ContainerFilter.newBuilder().setPodSandboxId(asked.getPodSandboxId());
        for (var found : listed(ofSandbox)) {
            if (found.getMetadata().equals(asked.getConfig().getMetadata())) {
                if (found.getState() != ContainerState.CONTAINER_CREATED) {
                    throw RuntimeFailure.of(
                            Kind.CREATE,
                            "the name %s, attempt %d, is already in use by container %s"
                                    .formatted(
                                            found.getMetadata().getName(),
                                            found.getMetadata().getAttempt(),
                                            found.getId()));
                }
                remove(found.getId());
                return true;
            }
        }
        return false;
    }

    void start(String id) {
        var asked = StartContainerRequest.newBuilder().setContainerId(id).build();
        try {
            starts.inTurn(() -> engine.runtime(Kind.START, cri -> cri.startContainer(asked)));
        } catch (RuntimeFailure e) {
            throw explained(id, e);
        }
    }

    private RuntimeFailure explained(String id, RuntimeFailure e) {
        String words = String.valueOf(e.getMessage());
        if (!words.contains("operation not permitted")
                || !ContainerRequest.isPrivileged(status(id))) {
            return e;
        }
        return RuntimeFailure.of(
                Kind.START, "this host does not allow privileged containers: " + words, e);
    }

    /** The engine counts whole seconds: a part of one counts as one. */
    void stop(String id, Duration grace) {
        var asked =
                StopContainerRequest.newBuilder()
                        .setContainerId(id)
                        .setTimeout(grace.plusNanos(999_999_999).toSeconds())
                        .build();
        Absence.isFine(() -> engine.runtime(Kind.OTHER, grace, cri -> cri.stopContainer(asked)));
    }

    void update(String id, Resources resources) {
        var asked =
                UpdateContainerResourcesRequest.newBuilder()
                        .setContainerId(id)
                        .setLinux(ContainerRequest.resources(resources))
                        .build();
        engine.runtime(Kind.OTHER, cri -> cri.updateContainerResources(asked));
    }

    void remove(String id) {
        ContainerStatus found = Absence.isFine(() -> status(id));
        if (found == null) {
            return;
        }
        var asked = RemoveContainerRequest.newBuilder().setContainerId(id).build();
        Absence.isFine(() -> engine.runtime(Kind.OTHER, cri -> cri.removeContainer(asked)));
        if (!found.getLogPath().isEmpty()) {
            LogFiles.remove(Path.of(found.getLogPath()));
        }
    }
}
