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
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.adapter.InspectionCache;
import dev.kaptan.runtime.adapter.InspectionCache.ListedState;
import dev.kaptan.runtime.adapter.RecursiveReadOnlyCheck;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.adapter.SeccompProfileFiles;
import dev.kaptan.runtime.cgroup.HostCapabilities;
import dev.kaptan.runtime.cri.log.LogFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Manages the containers of this node's Pods over the CRI. */
final class CriContainerClient {

    private static final Logger LOG = LoggerFactory.getLogger(CriContainerClient.class);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final CriClient criClient;
    private final String node;
    private final Supplier<HostCapabilities> host;
    private final CriSandboxClient sandboxes;

    private final CriContainerConfigFactory configFactory;
    private final SeccompProfileFiles profiles;
    private final CriRuntimeHandlers handlers;
    private final InspectionCache<Container> states = new InspectionCache<>(this::find);

    CriContainerClient(CriClient criClient, CriSettings settings, CriSandboxClient sandboxes) {
        this.criClient = criClient;
        this.node = settings.node();
        this.host = settings::host;
        this.sandboxes = sandboxes;

        this.configFactory =
                new CriContainerConfigFactory(settings.node(), settings.hasSeparateNodes());
        this.profiles = new SeccompProfileFiles(settings.logDirectory());
        this.handlers = new CriRuntimeHandlers(criClient, settings.runtimeHandler());
    }

    List<Container> list() {
        var ofNode = ContainerFilter.newBuilder().putLabelSelector(RuntimeLabels.NODE, node);
        return states.read(
                listed(ofNode).stream()
                        .map(found -> new ListedState(found.getId(), found.getState().name(), true))
                        .toList());
    }

    private List<dev.kaptan.cri.api.Cri.Container> listed(ContainerFilter.Builder filter) {
        var request = ListContainersRequest.newBuilder().setFilter(filter).build();
        return criClient
                .runtime(Kind.OTHER, cri -> cri.listContainers(request))
                .getContainersList();
    }

    void invalidate(String id) {
        states.invalidate(id);
    }

    @Nullable Container find(String id) {
        ContainerStatus found = IgnoreNotFound.orNull(() -> status(id));
        return found == null || !node.equals(found.getLabelsOrDefault(RuntimeLabels.NODE, ""))
                ? null
                : read(found);
    }

    /** Returns a container's status. Fails with {@link Kind#NOT_FOUND} if it does not exist. */
    ContainerStatus status(String id) {
        var request = ContainerStatusRequest.newBuilder().setContainerId(id).build();
        return criClient.runtime(Kind.OTHER, cri -> cri.containerStatus(request)).getStatus();
    }

    /**
     * Returns the PID of the container's main process, or null if it has none. containerd and CRI-O
     * report it in the {@code info} of a verbose status. Fails like {@link #status}.
     */
    @Nullable Long pid(String id) {
        var request =
                ContainerStatusRequest.newBuilder().setContainerId(id).setVerbose(true).build();
        var response = criClient.runtime(Kind.OTHER, cri -> cri.containerStatus(request));
        try {
            long pid = JSON.readTree(response.getInfoOrDefault("info", "{}")).path("pid").asLong();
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
                CriImageClient.id(found.getImageRef()),
                labels.image(),
                CriContainerStateConverter.of(found),
                labels.userLabels(),
                CriTimestamps.instant(found.getCreatedAt()),
                user(found));
    }

    private static Container.@Nullable User user(ContainerStatus found) {
        var user = found.getUser().getLinux();
        return found.getUser().hasLinux()
                ? new Container.User(user.getUid(), user.getGid(), user.getSupplementalGroupsList())
                : null;
    }

    String create(String sandboxId, ContainerSpec spec) {
        var allowed = host.get();
        RootlessCheck.check(spec.security(), allowed);
        PodSandboxConfig sandbox = CriSandboxConfigFactory.configOf(sandboxes.status(sandboxId));
        RecursiveReadOnlyCheck.check(
                spec, new RuntimeLabels(sandbox.getLabelsMap()), handlers::list);
        return profiles.withProfileFile(
                spec.security().seccompProfile(),
                profile -> {
                    var request =
                            CreateContainerRequest.newBuilder()
                                    .setPodSandboxId(sandboxId)
                                    .setSandboxConfig(sandbox)
                                    .setConfig(
                                            configFactory.config(
                                                    sandboxId, sandbox, spec, profile, allowed))
                                    .build();
                    return create(request);
                });
    }

    private String create(CreateContainerRequest request) {
        try {
            return send(request);
        } catch (ContainerRuntimeException e) {
            // The caller has just read the sandbox, so NOT_FOUND must refer to the image.
            if (e.kind() == Kind.NOT_FOUND) {
                throw ContainerRuntimeException.of(
                        Kind.IMAGE_NOT_FOUND, String.valueOf(e.getMessage()), e);
            }
            if (rejectsOomScore(request, e)) {
                LOG.warn(
                        "This host does not allow a negative oom_score_adj: container {} is not"
                                + " protected from the out-of-memory killer",
                        request.getConfig().getMetadata().getName());
                var unprotected = request.toBuilder();
                unprotected
                        .getConfigBuilder()
                        .getLinuxBuilder()
                        .getResourcesBuilder()
                        .clearOomScoreAdj();
                return create(unprotected.build());
            }
            if (!removeNeverStarted(request)) {
                throw withExplanation(
                        e,
                        () -> request.getConfig().getLinux().getSecurityContext().getPrivileged());
            }
            return send(request);
        }
    }

    /** containerd has a setting that raises such a score, and CRI-O has none. */
    private static boolean rejectsOomScore(
            CreateContainerRequest request, ContainerRuntimeException e) {
        return request.getConfig().getLinux().getResources().getOomScoreAdj() < 0
                && String.valueOf(e.getMessage()).contains("oom_score_adj");
    }

    private String send(CreateContainerRequest request) {
        Path log =
                Path.of(
                        request.getSandboxConfig().getLogDirectory(),
                        request.getConfig().getLogPath());
        LogFiles.createDirectories(log);
        try {
            return criClient
                    .runtime(Kind.CREATE, cri -> cri.createContainer(request))
                    .getContainerId();
        } catch (ContainerRuntimeException e) {
            LogFiles.removeDirectories(log);
            throw e;
        }
    }

    /**
     * Removes a container with the same name that was created but never started, as after an agent
     * crash. Returns false if there is none.
     */
    private boolean removeNeverStarted(CreateContainerRequest request) {
        var ofSandbox = ContainerFilter.newBuilder().setPodSandboxId(request.getPodSandboxId());
        for (var found : listed(ofSandbox)) {
            if (found.getMetadata().equals(request.getConfig().getMetadata())) {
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
        var request = StartContainerRequest.newBuilder().setContainerId(id).build();
        try {
            criClient.runtime(Kind.START, cri -> cri.startContainer(request));
        } catch (ContainerRuntimeException e) {
            throw withExplanation(e, () -> CriContainerConfigFactory.isPrivileged(status(id)));
        }
    }

    /** The OCI runtime runs when CRI-O creates a container, and when containerd starts one. */
    private static ContainerRuntimeException withExplanation(
            ContainerRuntimeException e, BooleanSupplier privileged) {
        String message = String.valueOf(e.getMessage());
        if (!message.contains("operation not permitted") || !privileged.getAsBoolean()) {
            return e;
        }
        return ContainerRuntimeException.of(
                e.kind(), "this host does not allow privileged containers: " + message, e);
    }

    /** Stops a container. The grace period is rounded up to whole seconds. */
    void stop(String id, Duration grace) {
        var request =
                StopContainerRequest.newBuilder()
                        .setContainerId(id)
                        .setTimeout(grace.plusNanos(999_999_999).toSeconds())
                        .build();
        IgnoreNotFound.orNull(
                () -> criClient.runtime(Kind.OTHER, grace, cri -> cri.stopContainer(request)));
    }

    void update(String id, ContainerResources resources) {
        var allowed = host.get();
        if (!allowed.hasCgroups()) {
            return;
        }
        var request =
                UpdateContainerResourcesRequest.newBuilder()
                        .setContainerId(id)
                        .setLinux(CriContainerConfigFactory.resources(resources, allowed))
                        .build();
        criClient.runtime(Kind.OTHER, cri -> cri.updateContainerResources(request));
    }

    void remove(String id) {
        ContainerStatus found = IgnoreNotFound.orNull(() -> status(id));
        if (found == null) {
            return;
        }
        var request = RemoveContainerRequest.newBuilder().setContainerId(id).build();
        IgnoreNotFound.orNull(
                () -> criClient.runtime(Kind.OTHER, cri -> cri.removeContainer(request)));
        if (!found.getLogPath().isEmpty()) {
            LogFiles.remove(Path.of(found.getLogPath()));
        }
    }
}
