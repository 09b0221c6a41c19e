package dev.kaptan.testcontainers;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Volume;

import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A Kubernetes cluster in one privileged container. Its Pods are real containers, and can use the
 * images of the Docker engine without a registry.
 *
 * <pre>{@code
 * try (var cluster = new KaptanContainer().withManifests(MountableFile.forClasspathResource("web.yaml"))) {
 *     cluster.start();
 *     var config = Config.fromKubeconfig(cluster.getKubeconfig());
 *     var url = "http://" + cluster.getHost() + ":" + cluster.getServicePort("default", "web", 80);
 * }
 * }</pre>
 *
 * <p>{@link #start} returns when the nodes are ready and the manifests are applied. Pods and the
 * API server reach the Docker host as {@code host.kaptan.internal}.
 */
public class KaptanContainer extends GenericContainer<KaptanContainer> {

    /** The node image of this release, which {@code kaptan image build} builds. */
    public static final DockerImageName DEFAULT_IMAGE =
            DockerImageName.parse(
                    ResourceBundle.getBundle("dev.kaptan.testcontainers.image").getString("name"));

    /** The port of the API server inside the container. */
    public static final int API_PORT = 6443;

    private static final String KUBECONFIG = "/data/kaptan/default/kubeconfig";
    private static final String MANIFESTS = "/manifests";

    /**
     * Not below the link {@code /var/run}, which makes copying files fail in some Docker releases.
     */
    private static final String DOCKER_SOCKET = "/run/docker.sock";

    private static final String CONFIG = "/cluster.yaml";
    private static final Set<String> HOSTS_IN_CERTIFICATE = Set.of("localhost", "127.0.0.1");
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(3);

    /** The container exits as soon as its Pods have stopped, each within its grace period. */
    private static final int STOP_SECONDS = 20 * 60;

    private final DockerImageName image;
    private final Map<String, String> options = new LinkedHashMap<>();
    private final Map<String, ServicePortForwarder> forwarders = new HashMap<>();
    private int manifestCount;
    private boolean localImages = true;
    private boolean starting;
    private String outputOfFailedStart = "";

    /** Creates a cluster of the {@link #DEFAULT_IMAGE}. */
    public KaptanContainer() {
        this(DEFAULT_IMAGE);
    }

    /**
     * Creates a cluster of another node image.
     *
     * @param image a name such as {@code registry.example/kaptan-node:0.1.0}
     */
    public KaptanContainer(String image) {
        this(DockerImageName.parse(image));
    }

    /**
     * Creates a cluster of another node image.
     *
     * @param image the image's name
     */
    @SuppressWarnings("this-escape") // as in every Testcontainers module
    public KaptanContainer(DockerImageName image) {
        super(image);
        this.image = image;
        setPrivilegedMode(true);
        addExposedPort(API_PORT);
        withCreateContainerCmdModifier(this::mountDockerSocket);
        withCreateContainerCmdModifier(create -> create.withStopTimeout(STOP_SECONDS));
        withExtraHost("host.kaptan.internal", "host-gateway");
        // Fixed ports on the host would keep tests from running in parallel.
        addEnv("KAPTAN_PUBLISH_PORTS", "false");
        waitingFor(new ClusterUpWaitStrategy().withStartupTimeout(STARTUP_TIMEOUT));
    }

    /**
     * Sets the number of nodes, which are named {@code node-1} and so on. The default is 1.
     *
     * @param nodes 1 to 50
     * @return this container
     */
    public KaptanContainer withNodes(int nodes) {
        return withOption("nodes", String.valueOf(nodes));
    }

    /**
     * Sets the Kubernetes release whose API the cluster serves. The default is the latest.
     *
     * @param version {@code 1.34} to {@code 1.37}
     * @return this container
     */
    public KaptanContainer withKubernetesVersion(String version) {
        return withOption("kubernetes-version", version);
    }

    /**
     * Takes the options of a cluster file of Kaptan, kind or k3d. The other methods override it.
     *
     * <p>The file is read in the container, which has none of the host's other files. Its ports are
     * not published, and the API server keeps this container's.
     */
    public KaptanContainer withConfig(MountableFile file) {
        withCopyFileToContainer(file, CONFIG);
        return withOption("config", CONFIG)
                .withOption("data-dir", "/data/kaptan/default")
                .withOption("port", String.valueOf(API_PORT))
                .withOption("publish", "none");
    }

    /**
     * Sets an option of {@code kaptan up}. An invalid one makes {@link #start} fail.
     *
     * @param name the name without dashes in front, such as {@code disable}
     * @param value the value
     * @return this container
     */
    public KaptanContainer withOption(String name, String value) {
        options.put(name, value);
        return this;
    }

    /**
     * Applies manifests at the start, after those of earlier calls. A file that the API server
     * rejects makes {@link #start} fail.
     *
     * @param manifests a YAML or JSON file, or a directory of them
     * @return this container
     */
    public KaptanContainer withManifests(MountableFile manifests) {
        var name =
                manifests.getResolvedPath().replaceAll("[/\\\\]+$", "").replaceAll(".*[/\\\\]", "");
        withCopyFileToContainer(
                manifests, "%s/%04d-%s".formatted(MANIFESTS, ++manifestCount, name));
        return withOption("manifests", MANIFESTS);
    }

    /**
     * Sets whether Pods can use the images of the Docker engine. They can by default, for which the
     * container gets the engine's socket.
     *
     * @param localImages false to pull every image from its registry
     * @return this container
     */
    public KaptanContainer withLocalImages(boolean localImages) {
        this.localImages = localImages;
        return this;
    }

    @Override
    protected void configure() {
        var command = new ArrayList<>(List.of("up"));
        options.forEach((name, value) -> command.add("--" + name + "=" + value));
        setCommand(command.toArray(String[]::new));
    }

    /** With a bind of its own, Testcontainers would first pull an image to test file sharing. */
    private void mountDockerSocket(CreateContainerCmd create) {
        if (localImages) {
            var host = Objects.requireNonNull(create.getHostConfig());
            var binds = new ArrayList<>(List.of(host.getBinds()));
            binds.add(
                    new Bind(
                            DockerClientFactory.instance().getRemoteDockerUnixSocketPath(),
                            new Volume(DOCKER_SOCKET)));
            host.withBinds(binds);
        }
    }

    /**
     * Starts the cluster.
     *
     * @throws ContainerLaunchException if the image is missing or the cluster does not start; its
     *     message has the container's output
     */
    @Override
    public void start() {
        if (image.equals(DEFAULT_IMAGE)) {
            try {
                getDockerClient().inspectImageCmd(image.asCanonicalNameString()).exec();
            } catch (NotFoundException e) {
                throw new ContainerLaunchException(
                        "the image "
                                + image
                                + " is not published: run kaptan image build, or name your own"
                                + " image",
                        e);
            }
        }
        starting = true;
        outputOfFailedStart = "";
        try {
            super.start();
        } catch (ContainerLaunchException e) {
            // Testcontainers reports an early exit without its reason, and skips the wait strategy.
            throw outputOfFailedStart.isEmpty()
                    ? e
                    : new ContainerLaunchException(
                            "the cluster did not start: " + outputOfFailedStart, e);
        } finally {
            starting = false;
        }
    }

    /**
     * Returns an administrator's kubeconfig with the mapped port of the API server.
     *
     * @return YAML text that contains its certificates and key
     * @throws IllegalStateException if the container is not running
     */
    public String getKubeconfig() {
        var server = "$1server: https://" + getHost() + ":" + getMappedPort(API_PORT);
        var serverName =
                HOSTS_IN_CERTIFICATE.contains(getHost()) ? "" : "\n$1tls-server-name: localhost";
        return run("cat", KUBECONFIG).replaceFirst("(?m)^( +)server: .*$", server + serverName);
    }

    /**
     * Maps a TCP port of a Service to a free port of {@link #getHost}, until the cluster stops. It
     * works at any time after the start, and for every Service that has a cluster IP. Connections
     * are closed at once while the Service has no ready Pod.
     *
     * @param namespace the Service's namespace
     * @param name the Service's name
     * @param port the Service's {@code port}
     * @return the port on {@link #getHost}; the same for every call while the Service exists
     * @throws IllegalStateException if the Service does not exist, is headless or lacks the port
     */
    public int getServicePort(String namespace, String name, int port) {
        return mappedPortOf(
                run("kaptan", "service-address", "--", namespace, name, String.valueOf(port)));
    }

    /**
     * Maps a port of the built-in Ingress proxy to a free port of {@link #getHost}, until the
     * cluster stops. Requests need the {@code Host} header of their rule.
     *
     * @param port 80 for HTTP, or 443 for HTTPS
     * @return the port on {@link #getHost}
     * @throws IllegalArgumentException for any other port
     */
    public int getIngressPort(int port) {
        if (port != 80 && port != 443) {
            throw new IllegalArgumentException(
                    "Ingresses are served on the ports 80 and 443, not " + port);
        }
        return mappedPortOf("127.0.0.1:" + port);
    }

    private synchronized int mappedPortOf(String address) {
        return forwarders.computeIfAbsent(address, this::forward).getFirstMappedPort();
    }

    private ServicePortForwarder forward(String address) {
        var forwarder = new ServicePortForwarder(image, this, address, forwarders.size());
        forwarder.start();
        return forwarder;
    }

    @Override
    protected synchronized void containerIsStopping(InspectContainerResponse containerInfo) {
        if (starting) {
            outputOfFailedStart = getLogs().strip();
        }
        forwarders.values().forEach(GenericContainer::stop);
        forwarders.clear();
        if (!starting
                && Boolean.TRUE.equals(containerInfo.getState().getRunning())
                && hasLastingData(containerInfo)) {
            getDockerClient().stopContainerCmd(containerInfo.getId()).exec();
        }
    }

    /** Testcontainers kills a container, which harms only the data that outlives it. */
    private static boolean hasLastingData(InspectContainerResponse container) {
        var host = container.getHostConfig();
        return Stream.of(host.getBinds())
                        .anyMatch(bind ->
                                bind.getAccessMode() != AccessMode.ro
                                        && !bind.getVolume().getPath().equals(DOCKER_SOCKET))
                || (host.getMounts() != null && !host.getMounts().isEmpty())
                || (host.getVolumesFrom() != null && host.getVolumesFrom().length > 0);
    }

    /** Runs a command in the container, and returns its output. */
    final String run(String... command) {
        try {
            var result = execInContainer(command);
            if (result.getExitCode() != 0) {
                throw new IllegalStateException(result.getStderr().strip());
            }
            return result.getStdout().strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + command[0], e);
        }
    }
}
