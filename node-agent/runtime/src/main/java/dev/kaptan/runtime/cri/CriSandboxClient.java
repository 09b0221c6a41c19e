package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.ListPodSandboxRequest;
import dev.kaptan.cri.api.Cri.PodIP;
import dev.kaptan.cri.api.Cri.PodSandbox;
import dev.kaptan.cri.api.Cri.PodSandboxFilter;
import dev.kaptan.cri.api.Cri.PodSandboxState;
import dev.kaptan.cri.api.Cri.PodSandboxStatus;
import dev.kaptan.cri.api.Cri.PodSandboxStatusRequest;
import dev.kaptan.cri.api.Cri.RemovePodSandboxRequest;
import dev.kaptan.cri.api.Cri.RunPodSandboxRequest;
import dev.kaptan.cri.api.Cri.StopPodSandboxRequest;
import dev.kaptan.cri.api.Cri.UserNamespace;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.adapter.InspectionCache;
import dev.kaptan.runtime.adapter.InspectionCache.ListedState;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.adapter.UserNamespaceCheck;
import dev.kaptan.runtime.cri.network.CniNetwork;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Manages the sandboxes of this node over the CRI. */
final class CriSandboxClient {

    /**
     * The maximum attempts to start a sandbox while the engine is still loading a new CNI
     * configuration.
     */
    private static final int ATTEMPTS = 20;

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final CriClient criClient;
    private final CriSettings settings;
    private final CriRuntimeHandlers handlers;
    private final CniNetwork network;
    private final CriCgroupParent cgroupParent;
    private final CriSandboxConfigFactory request;
    private final HostPortConflictCheck ports;
    private final UserNamespaceAllocator userNamespaces =
            new UserNamespaceAllocator(() -> listed(PodSandboxFilter.newBuilder()));
    private final InspectionCache<Sandbox> states = new InspectionCache<>(this::inspect);

    CriSandboxClient(CriClient criClient, CriSettings settings, CniNetwork network) {
        this.criClient = criClient;
        this.settings = settings;
        this.handlers = new CriRuntimeHandlers(criClient, settings.runtimeHandler());
        this.network = network;
        this.ports =
                new HostPortConflictCheck(
                        settings.hasSeparateNodes()
                                ? this::ofNode
                                : () -> listed(PodSandboxFilter.newBuilder()));
        this.cgroupParent = new CriCgroupParent(criClient, settings.cgroup());
        this.request = new CriSandboxConfigFactory(settings);
    }

    CgroupDriver cgroupDriver() {
        return cgroupParent.driver(handlers.toEngineName(null));
    }

    List<Sandbox> list() {
        return states.read(
                ofNode().stream()
                        .map(found -> new ListedState(found.getId(), found.getState().name(), true))
                        .toList());
    }

    private List<PodSandbox> ofNode() {
        return listed(
                PodSandboxFilter.newBuilder()
                        .putLabelSelector(RuntimeLabels.NODE, settings.node()));
    }

    private List<PodSandbox> listed(PodSandboxFilter.Builder filter) {
        var request = ListPodSandboxRequest.newBuilder().setFilter(filter).build();
        return criClient.runtime(Kind.OTHER, cri -> cri.listPodSandbox(request)).getItemsList();
    }

    void invalidate(String id) {
        states.invalidate(id);
    }

    private @Nullable Sandbox inspect(String id) {
        PodSandboxStatus found = IgnoreNotFound.orNull(() -> status(id));
        return found == null ? null : read(found);
    }

    private static Sandbox read(PodSandboxStatus found) {
        var labels = new RuntimeLabels(found.getLabelsMap());
        boolean running = found.getState() == PodSandboxState.SANDBOX_READY;
        String ip = found.getNetwork().getIp();
        var secondaryIp =
                found.getNetwork().getAdditionalIpsList().stream()
                        .map(PodIP::getIp)
                        .filter(each -> IpFamily.of(each) != IpFamily.of(ip))
                        .findFirst()
                        .orElse(null);
        return new Sandbox(
                found.getId(),
                labels.pod(),
                labels.attempt(),
                running,
                running && !ip.isEmpty() ? ip : null,
                running ? secondaryIp : null,
                labels.userLabels(),
                CriTimestamps.instant(found.getCreatedAt()));
    }

    /** Returns a sandbox's status. Fails with {@link Kind#NOT_FOUND} if it does not exist. */
    PodSandboxStatus status(String id) {
        var requested = PodSandboxStatusRequest.newBuilder().setPodSandboxId(id).build();
        return criClient.runtime(Kind.OTHER, cri -> cri.podSandboxStatus(requested)).getStatus();
    }

    String run(SandboxSpec spec) {
        RootlessCheck.check(spec, settings.host());
        UserNamespaceCheck.check(spec, handlers::list);
        if (spec.hostNetwork()) {
            return start(spec);
        }
        network.prepare(spec);
        ports.check(spec);
        for (int attempt = 1; ; attempt++) {
            String id = startOnNetwork(spec, attempt == ATTEMPTS);
            if (id != null) {
                return id;
            }
            pause();
        }
    }

    /**
     * Starts a sandbox and returns its ID. Returns null if the engine has not loaded the CNI
     * configuration yet and the caller should retry.
     */
    private @Nullable String startOnNetwork(SandboxSpec spec, boolean last) {
        try {
            String id = start(spec);
            String address = status(id).getNetwork().getIp();
            if (network.isCurrent(address)) {
                return id;
            }
            stop(id);
            remove(id);
            if (last) {
                throw ContainerRuntimeException.of(
                        Kind.NETWORK,
                        "the engine gave a sandbox the address %s, which is outside this node's range"
                                .formatted(address));
            }
            return null;
        } catch (ContainerRuntimeException e) {
            if (!last && String.valueOf(e.getMessage()).contains("not initialized")) {
                return null;
            }
            throw e;
        }
    }

    private static void pause() {
        try {
            Thread.sleep(RETRY_DELAY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ContainerRuntimeException.of(
                    Kind.START, "interrupted while starting a sandbox", e);
        }
    }

    private String start(SandboxSpec spec) {
        if (!spec.userNamespace()) {
            return start(spec, null);
        }
        var users = userNamespaces.choose(spec.pod().uid());
        String id = start(spec, users);
        try {
            userNamespaces.confirm(spec.pod().uid(), users);
            return id;
        } catch (ContainerRuntimeException e) {
            stop(id);
            remove(id);
            throw e;
        }
    }

    private String start(SandboxSpec spec, @Nullable UserNamespace users) {
        var handler = handlers.toEngineName(spec.runtimeHandler());
        var parent =
                Objects.requireNonNullElseGet(spec.cgroupParent(), () -> cgroupParent.of(handler));
        var requested =
                RunPodSandboxRequest.newBuilder()
                        .setConfig(request.config(spec, users, parent))
                        .setRuntimeHandler(handler)
                        .build();
        try {
            return criClient
                    .runtime(Kind.START, cri -> cri.runPodSandbox(requested))
                    .getPodSandboxId();
        } catch (ContainerRuntimeException e) {
            removeLeftovers(spec);
            throw e.kind() == Kind.NOT_FOUND
                    ? ContainerRuntimeException.of(Kind.START, String.valueOf(e.getMessage()), e)
                    : e;
        }
    }

    /**
     * Removes failed sandboxes with this attempt number, whose name would conflict with a retry.
     */
    private void removeLeftovers(SandboxSpec spec) {
        try {
            ofNode().stream()
                    .filter(found -> found.getState() == PodSandboxState.SANDBOX_NOTREADY)
                    .filter(found -> isOf(spec, new RuntimeLabels(found.getLabelsMap())))
                    .forEach(found -> {
                        stop(found.getId());
                        remove(found.getId());
                    });
        } catch (ContainerRuntimeException e) {
            // Ignore the failure: the next attempt to start the sandbox reports it.
        }
    }

    private static boolean isOf(SandboxSpec spec, RuntimeLabels labels) {
        return labels.pod().equals(spec.pod()) && labels.attempt() == spec.attempt();
    }

    void stop(String id) {
        var requested = StopPodSandboxRequest.newBuilder().setPodSandboxId(id).build();
        IgnoreNotFound.orNull(
                () -> criClient.runtime(Kind.OTHER, cri -> cri.stopPodSandbox(requested)));
    }

    void remove(String id) {
        var requested = RemovePodSandboxRequest.newBuilder().setPodSandboxId(id).build();
        IgnoreNotFound.orNull(
                () -> criClient.runtime(Kind.OTHER, cri -> cri.removePodSandbox(requested)));
    }
}
