package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerNetwork;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.docker.network.DockerPodNetwork;
import dev.kaptan.runtime.docker.network.NetworkAssignment;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs sandboxes as containers of the pause program. */
final class DockerSandboxClient {

    /**
     * The maximum attempts to start a sandbox. It is retried if another container has taken its IP
     * address.
     */
    private static final int ATTEMPTS = 5;

    private final DockerEngineClient engine;
    private final DockerPodNetwork network;
    private final DockerSandboxConfigurer configurer;
    private final DockerContainerStarter starter;
    private final ContainerRemover remover;
    private final BuiltInImageLoader image;
    private final ContainerInspector<Sandbox> inspections;

    DockerSandboxClient(
            DockerEngineClient engine,
            String node,
            DockerPodNetwork network,
            HostFeatureDetector features,
            DockerContainerStarter starter) {
        this.engine = engine;
        this.network = network;
        this.configurer = new DockerSandboxConfigurer(node, features);
        this.starter = starter;
        this.remover = new ContainerRemover(engine);
        this.image = new BuiltInImageLoader(engine);
        this.inspections =
                new ContainerInspector<>(engine, filter(node), DockerSandboxClient::read);
    }

    private static Map<String, String> filter(String node) {
        return Map.of(RuntimeLabels.NODE, node, RuntimeLabels.TYPE, DockerSandboxConfigurer.TYPE);
    }

    /** Returns the addresses of sandboxes that are running or may still be started. */
    static Set<IpAddress> takenAddresses(DockerEngineClient engine, String node) {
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
                                .map(IpAddress::parseIpv4)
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
                running && labels.address() != null
                        ? assigned(found, ContainerNetwork::getGlobalIPv6Address)
                        : null,
                labels.userLabels(),
                DockerContainerStateConverter.created(found));
    }

    /**
     * Returns a sandbox's IP address: the one that Kaptan stored in its labels, or else the one
     * that Docker assigned.
     */
    private static @Nullable String address(InspectContainerResponse found, RuntimeLabels labels) {
        return labels.address() == null
                ? assigned(found, ContainerNetwork::getIpAddress)
                : labels.address();
    }

    private static @Nullable String assigned(
            InspectContainerResponse found, Function<ContainerNetwork, String> field) {
        return found.getNetworkSettings().getNetworks().values().stream()
                .map(field)
                .filter(address -> address != null && !address.isEmpty())
                .findFirst()
                .orElse(null);
    }

    String run(SandboxSpec spec) {
        if (spec.runtimeHandler() != null && engine.isPodman()) {
            PodmanContainerConfigurer.requireDefaultRuntime(
                    spec.runtimeHandler(), DockerRuntimeHandlers.info(engine));
        }
        for (int attempt = 1; ; attempt++) {
            NetworkAssignment networkAssignment = spec.hostNetwork() ? null : network.reserve();
            String id = create(spec, networkAssignment);
            try {
                start(id);
                return id;
            } catch (ContainerRuntimeException e) {
                remover.remove(id);
                release(networkAssignment);
                network.invalidate();
                if (!isAddressTaken(e) || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Returns whether the start failed because another container took the address. */
    private static boolean isAddressTaken(ContainerRuntimeException failure) {
        return String.valueOf(failure.getMessage())
                .matches("(?s).*(Address already in use|is already allocated to container).*");
    }

    private String create(SandboxSpec spec, @Nullable NetworkAssignment networkAssignment) {
        try {
            String id =
                    DockerExceptionTranslator.translated(
                            Kind.CREATE, () -> createWithImage(spec, networkAssignment));
            if (networkAssignment != null) {
                network.confirm(networkAssignment);
            }
            return id;
        } catch (ContainerRuntimeException e) {
            release(networkAssignment);
            network.invalidate();
            throw e;
        }
    }

    private String createWithImage(
            SandboxSpec spec, @Nullable NetworkAssignment networkAssignment) {
        try {
            return send(spec, networkAssignment);
        } catch (NotFoundException e) {
            image.load(BuiltInImage.PAUSE);
            return send(spec, networkAssignment);
        }
    }

    private String send(SandboxSpec spec, @Nullable NetworkAssignment networkAssignment) {
        var command = engine.commands().createContainerCmd("");
        configurer.fill(command, spec, networkAssignment);
        if (engine.isPodman()) {
            PodmanContainerConfigurer.adjustSandbox(command.getHostConfig(), spec);
        }
        return command.exec().getId();
    }

    private void start(String id) {
        try {
            starter.start(id);
        } catch (ContainerRuntimeException e) {
            throw e.kind() == Kind.NOT_FOUND
                    ? ContainerRuntimeException.of(Kind.START, String.valueOf(e.getMessage()), e)
                    : e;
        }
    }

    private void release(@Nullable NetworkAssignment networkAssignment) {
        if (networkAssignment != null && networkAssignment.address() != null) {
            network.release(networkAssignment.address());
        }
    }

    /**
     * Stops a running sandbox and releases its address. Ignores a stopped sandbox, whose address
     * may already be reused.
     */
    void stop(String id) {
        InspectContainerResponse found = ContainerInspector.find(engine, id);
        if (found == null || !Boolean.TRUE.equals(found.getState().getRunning())) {
            return;
        }
        remover.stop(id, Duration.ofSeconds(1));
        String address = new RuntimeLabels(found.getConfig().getLabels()).address();
        if (address != null) {
            network.release(IpAddress.parseIpv4(address));
        }
    }

    void remove(String id) {
        remover.remove(id);
    }
}
