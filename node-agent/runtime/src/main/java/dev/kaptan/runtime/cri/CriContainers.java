package dev.kaptan.runtime.cri;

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
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.adapter.InspectionCache;
import dev.kaptan.runtime.adapter.InspectionCache.ListedState;
import dev.kaptan.runtime.adapter.RecursiveReadOnlyCheck;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.cri.log.LogFiles;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;


import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The containers of this node's pods. */
final class CriContainers {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final CriClient engine;
    private final String node;
    private final CriSandboxes sandboxes;
    private final StartLimiter starts;
    private final CriContainerConfigFactory request;
    private final SeccompProfileFiles profiles;
    private final CriRuntimeHandlers handlers;
    private final InspectionCache<Container> states = new InspectionCache<>(this::find);

    CriContainers(CriClient engine, CriSettings settings, CriSandboxes sandboxes, StartLimiter starts) {
        this.engine = engine;
        this.node = settings.node();
        this.sandboxes = sandboxes;
        this.starts = starts;
        this.request = new CriContainerConfigFactory(settings.node());
        this.profiles = new SeccompProfileFiles(settings.logDirectory());
        this.handlers = new CriRuntimeHandlers(engine, settings.runtimeHandler());
    }

    List<Container> list() {
        var ofNode = ContainerFilter.newBuilder().putLabelSelector(RuntimeLabels.NODE, node);
        return states.read(
                listed(ofNode).stream()
                        .map(found -> new ListedState(found.getId(), found.getState().name(), true))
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
        ContainerStatus found = IgnoreNotFound.isFine(() -> status(id));
        return found == null || !node.equals(found.getLabelsOrDefault(RuntimeLabels.NODE, ""))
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
        var labels = new RuntimeLabels(found.getLabelsMap());
        return new Container(
                found.getId(),
                labels.sandboxId(),
                labels.pod(),
                labels.containerName(),
                labels.attempt(),
                CriImages.id(found.getImageRef()),
                labels.image(),
                CriContainerStates.of(found),
                labels.others(),
                CriTimestamps.instant(found.getCreatedAt()));
    }

    String create(String sandboxId, ContainerSpec spec) {
        PodSandboxConfig sandbox = CriSandboxConfigFactory.configOf(sandboxes.status(sandboxId));
        RecursiveReadOnlyCheck.check(spec, new RuntimeLabels(sandbox.getLabelsMap()), handlers::list);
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
        } catch (ContainerRuntimeException e) {
            if (e.kind() == Kind.NOT_FOUND) { // the sandbox was there a moment ago
                throw ContainerRuntimeException.of(Kind.IMAGE_NOT_FOUND, String.valueOf(e.getMessage()), e);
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
        } catch (ContainerRuntimeException e) {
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
                    throw ContainerRuntimeException.of(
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
        } catch (ContainerRuntimeException e) {
            throw explained(id, e);
        }
    }

    private ContainerRuntimeException explained(String id, ContainerRuntimeException e) {
        String words = String.valueOf(e.getMessage());
        if (!words.contains("operation not permitted")
                || !CriContainerConfigFactory.isPrivileged(status(id))) {
            return e;
        }
        return ContainerRuntimeException.of(
                Kind.START, "this host does not allow privileged containers: " + words, e);
    }

    /** The engine counts whole seconds: a part of one counts as one. */
    void stop(String id, Duration grace) {
        var asked =
                StopContainerRequest.newBuilder()
                        .setContainerId(id)
                        .setTimeout(grace.plusNanos(999_999_999).toSeconds())
                        .build();
        IgnoreNotFound.isFine(() -> engine.runtime(Kind.OTHER, grace, cri -> cri.stopContainer(asked)));
    }

    void update(String id, ContainerResources resources) {
        var asked =
                UpdateContainerResourcesRequest.newBuilder()
                        .setContainerId(id)
                        .setLinux(CriContainerConfigFactory.resources(resources))
                        .build();
        engine.runtime(Kind.OTHER, cri -> cri.updateContainerResources(asked));
    }

    void remove(String id) {
        ContainerStatus found = IgnoreNotFound.isFine(() -> status(id));
        if (found == null) {
            return;
        }
        var asked = RemoveContainerRequest.newBuilder().setContainerId(id).build();
        IgnoreNotFound.isFine(() -> engine.runtime(Kind.OTHER, cri -> cri.removeContainer(asked)));
        if (!found.getLogPath().isEmpty()) {
            LogFiles.remove(Path.of(found.getLogPath()));
        }
    }
}
