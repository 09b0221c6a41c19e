package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.address.Ipv4;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.docker.network.DockerPodNetwork;
import dev.kaptan.runtime.docker.network.NetworkAssignment;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerNetwork;


import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sandboxes as containers of the pause program. */
final class DockerSandboxes {

    /** Losing an address to a stranger once is bad luck; more in a row is no accident. */
    private static final int ATTEMPTS = 5;

    private final DockerEngineClient engine;
    private final DockerPodNetwork network;
    private final DockerSandboxConfigurer request;
    private final DockerContainerStarter starts;
    private final ContainerRemover removal;
    private final BuiltInImageLoader image;
    private final ContainerInspector<Sandbox> inspections;

    DockerSandboxes(DockerEngineClient engine, String node, DockerPodNetwork network, HostFeatureDetector abilities, DockerContainerStarter starts) {
        this.engine = engine;
        this.network = network;
        this.request = new DockerSandboxConfigurer(node, abilities);
        this.starts = starts;
        this.removal = new ContainerRemover(engine);
        this.image = new BuiltInImageLoader(engine);
        this.inspections = new ContainerInspector<>(engine, filter(node), DockerSandboxes::read);
    }

    private static Map<String, String> filter(String node) {
        return Map.of(RuntimeLabels.NODE, node, RuntimeLabels.TYPE, DockerSandboxConfigurer.TYPE);
    }

    /** The addresses of sandboxes that live or may yet be started. */
    static Set<Ipv4> takenAddresses(DockerEngineClient engine, String node) {
        return DockerExceptionTranslator.translated(
                Kind.OTHER,
                () ->
                        engine
                                .commands()
                                .listContainersCmd()
                                .withLabelFilter(filter(node))
                                .withStatusFilter(List.of("created", "running", "paused"))
                                .exec()
                                .stream()
                                .map(found -> new RuntimeLabels(found.getLabels()).address())
                                .flatMap(Stream::ofNullable)
                                .map(Ipv4::parse)
                                .collect(Collectors.toSet()));
    }

    List<Sandbox> list() {
        return inspections.list();
    }

    void invalidate(String id) {
        inspections.invalidate(id);
    }

    private static Sandbox read(InspectContainerResponse found) {
        var labels = new RuntimeLabels(found.getConfig().getLabels());
        boolean running = Boolean.TRUE.equals(found.getState().getRunning());
        return new Sandbox(
                found.getId(),
                labels.pod(),
                labels.attempt(),
                running,
                running ? address(found, labels) : null,
                labels.others(),
                DockerContainerStates.created(found));
    }

    /** The address that was given, or else the one that the engine gave. */
    private static @Nullable String address(InspectContainerResponse found, RuntimeLabels labels) {
        if (labels.address() != null) {
            return labels.address();
        }
        return found.getNetworkSettings().getNetworks().values().stream()
                .map(ContainerNetwork::getIpAddress)
                .filter(address -> address != null && !address.isEmpty())
                .findFirst()
                .orElse(null);
    }

    String run(SandboxSpec spec) {
        for (int attempt = 1; ; attempt++) {
            NetworkAssignment placement = spec.hostNetwork() ? null : network.reserve();
            String id = create(spec, placement);
            try {
                start(id);
                return id;
            } catch (ContainerRuntimeException e) {
                removal.remove(id);
                release(placement);
                network.invalidate();
                if (!isAddressTaken(e) || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** By a stranger, between looking and starting: the next attempt looks again. */
    private static boolean isAddressTaken(ContainerRuntimeException failure) {
        return String.valueOf(failure.getMessage()).contains("Address already in use");
    }

    private String create(SandboxSpec spec, @Nullable NetworkAssignment placement) {
        try {
            String id = DockerExceptionTranslator.translated(Kind.CREATE, () -> createWithImage(spec, placement));
            if (placement != null) {
                network.settle(placement);
            }
            return id;
        } catch (ContainerRuntimeException e) {
            release(placement);
            network.invalidate();
            throw e;
        }
    }

    private String createWithImage(SandboxSpec spec, @Nullable NetworkAssignment placement) {
        try {
            return send(spec, placement);
        } catch (NotFoundException e) {
            image.load(BuiltInImage.PAUSE);
            return send(spec, placement);
        }
    }

    private String send(SandboxSpec spec, @Nullable NetworkAssignment placement) {
        var command = engine.commands().createContainerCmd("");
        return request.fill(command, spec, placement).exec().getId();
    }

    private void start(String id) {
        try {
            starts.start(id);
        } catch (ContainerRuntimeException e) {
            throw e.kind() == Kind.NOT_FOUND
                    ? ContainerRuntimeException.of(Kind.START, String.valueOf(e.getMessage()), e)
                    : e;
        }
    }

    private void release(@Nullable NetworkAssignment placement) {
        if (placement != null && placement.address() != null) {
            network.release(placement.address());
        }
    }

    /**
     * The pause program ends at once; one second is for a loaded host. The address of a stopped
     * sandbox may be in use again, so it is not released here but found free later.
     */
    void stop(String id) {
        InspectContainerResponse found = ContainerInspector.find(engine, id);
        if (found == null || !Boolean.TRUE.equals(found.getState().getRunning())) {
            return;
        }
        removal.stop(id, Duration.ofSeconds(1));
        String address = new RuntimeLabels(found.getConfig().getLabels()).address();
        if (address != null) {
            network.release(Ipv4.parse(address));
        }
    }

    void remove(String id) {
        removal.remove(id);
    }
}
