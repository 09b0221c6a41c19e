package dev.kaptan.runtime;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs Pod sandboxes and containers; modeled on the <a
 * href="https://kubernetes.io/docs/concepts/architecture/cri/">CRI</a>. Calls block and throw
 * {@link ContainerRuntimeException}. All state that the node agent needs after a restart is stored
 * in labels of the runtime's objects.
 *
 * <p>Every implementation must pass {@code ContainerRuntimeContract}.
 */
public interface ContainerRuntime extends AutoCloseable {

    /**
     * Returns the version and features; throws {@link ContainerRuntimeException} while the engine
     * is unreachable.
     */
    RuntimeInfo info();

    /** Returns the engine's current cgroup driver, for {@link SandboxSpec#cgroupParent()}. */
    CgroupDriver cgroupDriver();

    /**
     * Sets the node's Pod CIDR of each IP family, from which sandboxes get their addresses. Until
     * it is set, starting a sandbox without host networking fails with {@code
     * ContainerRuntimeException.Kind.NETWORK}.
     */
    void updatePodCidr(List<String> podCidrs);

    /** Returns all sandboxes of this node, running or not. */
    List<Sandbox> sandboxes();

    /** Returns all containers of this node, running or not. */
    List<Container> containers();

    /** Creates and starts a sandbox and sets up its network; returns its ID. */
    String runSandbox(SandboxSpec spec);

    /** Stops the sandbox immediately; its containers must already be stopped. Idempotent. */
    void stopSandbox(String sandboxId);

    /** Removes a stopped sandbox. Idempotent. */
    void removeSandbox(String sandboxId);

    /** Creates a container in a sandbox and returns its ID. */
    String createContainer(String sandboxId, ContainerSpec spec);

    void startContainer(String containerId);

    /**
     * Sends TERM (or the image's stop signal), then KILL after the grace period, and waits for the
     * exit. Idempotent.
     */
    void stopContainer(String containerId, Duration grace);

    /**
     * Changes the resources of a running container in place (KEP-1287). Its OOM score adjustment is
     * unchanged. Idempotent.
     */
    void updateResources(String containerId, ContainerResources resources);

    /** Removes an exited container and its log. Idempotent. */
    void removeContainer(String containerId);

    /** Returns the container's current state, or null if there is no container with that ID. */
    @Nullable Container container(String containerId);

    /** Returns the engine's images, including those that have lost their tags to newer ones. */
    List<Image> images();

    /** Returns the image for a reference, or null if it is not on this node. */
    @Nullable Image image(String reference);

    /**
     * Pulls an image. Fails with {@code ContainerRuntimeException.Kind.IMAGE_PULL} and the
     * registry's message, or with {@code INVALID_IMAGE_NAME} for a malformed reference.
     */
    Image pullImage(String reference, @Nullable RegistryCredentials credentials);

    /**
     * Reads the layers of a local image, lowest first.
     *
     * @param work an empty directory for buffering layers that the engine sends out of order;
     *     temporarily holds up to the size of the image
     * @throws IOException if the reader throws it or a layer cannot be read
     */
    void readLayers(String imageId, Path work, LayerReader reader) throws IOException;

    /** Removes an image with all its tags unless a container uses it. Idempotent. */
    void removeImage(String imageId);

    /** Returns the image IDs of all containers on the engine, regardless of owner and state. */
    Set<String> imagesInUse();

    /** Returns the engine's image directory, or null if it is not on this host. */
    @Nullable Path imageDirectory();

    /**
     * Runs a command to completion and returns its output (at most 1 MiB per stream). Fails with
     * {@code ContainerRuntimeException.Kind.EXEC} if the program cannot be started or the container
     * is not running, and with {@code EXEC_TIMEOUT} after the timeout, having killed the command if
     * possible.
     */
    ExecResult exec(String containerId, List<String> command, Duration timeout);

    /** Starts a command with its streams connected. */
    StreamSession openExec(String containerId, List<String> command, StreamOptions options);

    /**
     * Attaches to the streams of the container's main process. The session can end before the
     * process does, so its exit code is always 0, as upstream.
     */
    StreamSession openAttach(String containerId, StreamOptions options);

    /**
     * Connects to a TCP port on the sandbox's loopback address, as port forwarding does. A refused
     * connection is reported by {@link PortConnection#failure()}.
     */
    PortConnection openPort(String sandboxId, int port);

    /** Copies the requested part of the container's log until it ends or the sink throws. */
    void readLogs(String containerId, LogOptions options, LogSink sink) throws InterruptedException;

    /** Returns the file that holds a started container's log, or null if there is none. */
    @Nullable Path logFile(String containerId);

    /** Returns the CPU and memory usage of a container, or null if it is not running. */
    @Nullable ContainerUsage usage(String containerId);

    /**
     * Returns the engine host's ID of a container's first process, or null if it is not running.
     */
    @Nullable Long pid(String containerId);

    /**
     * Returns the kernel statistics of a container; null if it is not running or this process
     * cannot read the kernel's files.
     */
    @Nullable ExtendedContainerStats details(String containerId);

    /**
     * Returns the bytes that a container has written outside its volumes, including its log if
     * readable; null if it no longer exists. May be slow, because the engine may have to count
     * them.
     */
    @Nullable Long diskUsage(String containerId);

    /**
     * Returns the number of files that a container has created outside its volumes; null if it no
     * longer exists or the number is unknown. The time taken grows with the number of files.
     */
    @Nullable Long diskFiles(String containerId);

    /**
     * Calls the listener with the ID of each changed sandbox or container until the subscription is
     * closed. Events may be lost, so treat them only as hints to relist. An empty ID means that
     * anything may have changed, for example after a reconnect.
     */
    RuntimeEventSubscription onChange(Consumer<String> listener);

    @Override
    void close();
}
