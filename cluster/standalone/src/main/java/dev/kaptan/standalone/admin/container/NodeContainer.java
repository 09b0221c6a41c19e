package dev.kaptan.standalone.admin.container;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.RestartPolicy;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.platform.Ipv6LoopbackReservation;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.supervisor.ClusterStopper;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The container of a cluster, with its volume and its network. All three have one name.
 *
 * @param dockerHost the engine's address
 */
record NodeContainer(OuterEngine engine, String dockerHost, String name) {

    private static final String SPEC_LABEL = "dev.kaptan.spec";

    private static final String OWNS_LOCALHOST = NodeContainerEnvironment.OWNS_LOCALHOST + "=true";

    /** The entrypoint exits as soon as the Pods and the cluster have stopped. */
    private static final Duration STOP_TIMEOUT = ClusterStopper.TIMEOUT_WITH_PODS;

    private @Nullable InspectContainerResponse inspect() {
        return engine.callIfPresent(docker -> docker.inspectContainerCmd(name).exec());
    }

    boolean exists() {
        return inspect() != null;
    }

    boolean isRunning() {
        var container = inspect();
        return container != null && "running".equals(container.getState().getStatus());
    }

    /** Returns whether the container exists, and was created from this image and specification. */
    boolean matches(String image, NodeContainerSpec spec) {
        var container = inspect();
        var labels = container == null ? null : container.getConfig().getLabels();
        return labels != null && fingerprint(image, spec).equals(labels.get(SPEC_LABEL));
    }

    boolean ownsLocalhost() {
        var container = inspect();
        var environment = container == null ? null : container.getConfig().getEnv();
        return environment != null && List.of(environment).contains(OWNS_LOCALHOST);
    }

    private static String fingerprint(String image, NodeContainerSpec spec) {
        return Sha256.hex(image + " " + spec);
    }

    /** Replaces the container. The volume keeps the cluster's data. */
    void recreate(String image, NodeContainerSpec spec) {
        // Other VMs forward the engine's ports only to 127.0.0.1.
        var host = engine.host();
        recreate(
                image,
                spec,
                OuterEngineSelector.isThisHost(host) || host.system().contains("Docker Desktop"));
    }

    /**
     * @param ownsLocalhost whether to hold the API's port on {@code ::1} too, for the login link
     */
    void recreate(String image, NodeContainerSpec spec, boolean ownsLocalhost) {
        removeContainer(true);
        if (engine.callIfPresent(docker -> docker.inspectNetworkCmd().withNetworkId(name).exec())
                == null) {
            engine.call(docker -> docker.createNetworkCmd().withName(name).exec());
        }
        var port = ExposedPort.tcp(spec.port());
        var addresses = new ArrayList<>(List.of("127.0.0.1"));
        var environment = new ArrayList<>(spec.environment());
        if (ownsLocalhost) {
            environment.add(OWNS_LOCALHOST);
            if (Ipv6LoopbackReservation.isNeeded()) {
                addresses.add(Ipv6LoopbackReservation.ADDRESS);
            }
        }
        var host =
                HostConfig.newHostConfig()
                        .withPrivileged(true)
                        .withCgroupnsMode(execStaysOutside() ? "host" : "private")
                        .withRestartPolicy(RestartPolicy.unlessStoppedRestart())
                        .withNetworkMode(name)
                        .withExtraHosts("host.kaptan.internal:host-gateway")
                        .withPortBindings(
                                addresses.stream()
                                        .map(each ->
                                                new PortBinding(
                                                        Ports.Binding.bindIpAndPort(
                                                                each, spec.port()),
                                                        port))
                                        .toList())
                        .withMounts(mounts(spec));
        engine.call(docker ->
                docker.createContainerCmd(image)
                        .withName(name)
                        .withHostName(name)
                        .withLabels(Map.of(SPEC_LABEL, fingerprint(image, spec)))
                        .withEnv(environment)
                        .withCmd("resume")
                        .withStopTimeout((int) STOP_TIMEOUT.toSeconds())
                        .withExposedPorts(port)
                        .withHostConfig(host)
                        .exec());
    }

    /**
     * Once the container's cgroup has children, a rootless runc leaves a {@code docker exec} in the
     * engine's cgroup, from where no process can move into a Pod's. In the host's cgroup namespace,
     * {@link #run} can move it.
     */
    private boolean execStaysOutside() {
        return engine.host().rootless() && engine.host().runtime().equals("runc");
    }

    private List<Mount> mounts(NodeContainerSpec spec) {
        // A VM has its engine's socket at the default path, whatever the path on the host is.
        boolean local =
                dockerHost.startsWith("unix://") && OuterEngineSelector.isThisHost(engine.host());
        var socket =
                local ? dockerHost.substring("unix://".length()) : DockerSettings.DEFAULT_SOCKET;
        var mounts = new ArrayList<Mount>();
        mounts.add(new Mount().withType(MountType.VOLUME).withSource(name).withTarget("/data"));
        mounts.add(bind(socket, DockerSettings.DEFAULT_SOCKET));
        spec.directories().forEach(each -> mounts.add(bind(each.toString(), each.toString())));
        return mounts;
    }

    private static Mount bind(String source, String target) {
        return new Mount().withType(MountType.BIND).withSource(source).withTarget(target);
    }

    /** Empties or creates a file. This also works while the container is stopped. */
    void truncate(String directory, String file) throws IOException {
        var archive = new ByteArrayInputStream(TarArchives.ofEmptyFile(file));
        try {
            engine.call(docker ->
                    docker.copyArchiveToContainerCmd(name)
                            .withRemotePath(directory)
                            .withTarInputStream(archive)
                            .exec());
        } catch (ContainerRuntimeException e) {
            // Before Linux 6.6, Debian's Docker 28.5 writes the file and then fails to set its
            // mode.
            if (!String.valueOf(e.getMessage()).contains("chmod " + file + ": via /proc/")) {
                throw e;
            }
        }
    }

    /**
     * Starts the container if necessary. Returns when commands can run in it, and its entrypoint is
     * no longer starting the cluster.
     */
    void start() throws IOException, InterruptedException {
        if (!isRunning()) {
            engine.call(docker -> docker.startContainerCmd(name).exec());
        }
        shell("/opt/kaptan/image/node-entrypoint await-setup");
    }

    /**
     * Runs a command in the container's cgroup, and returns its exit code. Its output goes to a
     * sink. The command gets SIGTERM if this process ends first.
     */
    int run(List<String> command, List<String> environment, LogSink output)
            throws IOException, InterruptedException {
        var script =
                """
                entrypoint=/run/containerd/entrypoint.pid members=/sys/fs/cgroup/init/cgroup.procs
                if [ -s $entrypoint ] && [ -e $members ] && ! grep -qx $$ $members \\
                    && { echo $$ >$members; } 2>/dev/null; then
                    set -- nsenter --cgroup --target "$(cat $entrypoint)" "$@"
                fi
                exec 3<&0; "$@" 3<&- & pid=$!; { cat <&3; kill $pid; } >/dev/null 2>&1 & wait $pid
                """;
        return engine.exec(name, script(script, command), environment, null, output);
    }

    /**
     * Runs a script with the given arguments.
     *
     * @throws IOException with its error output if it fails
     */
    void shell(InputStream input, OutputStream output, String script, String... arguments)
            throws IOException, InterruptedException {
        var errors = new ByteArrayOutputStream();
        int code =
                engine.exec(
                        name,
                        script(script, List.of(arguments)),
                        List.of(),
                        input,
                        (bytes, stream) ->
                                (stream == LogSink.LogStream.STDOUT ? output : errors)
                                        .write(bytes));
        if (code != 0) {
            var reason = errors.toString(StandardCharsets.UTF_8).strip();
            throw new IOException(
                    reason.isEmpty()
                            ? "the container " + name + " has stopped: see docker logs " + name
                            : reason);
        }
    }

    /** Runs a script without input, and returns its output. */
    String shell(String script, String... arguments) throws IOException, InterruptedException {
        var output = new ByteArrayOutputStream();
        shell(InputStream.nullInputStream(), output, script, arguments);
        return output.toString(StandardCharsets.UTF_8);
    }

    private static List<String> script(String script, List<String> arguments) {
        return Stream.concat(Stream.of("sh", "-c", script, "kaptan"), arguments.stream()).toList();
    }

    private void removeContainer(boolean gracefully) {
        if (gracefully && isRunning()) {
            engine.stopContainer(name, STOP_TIMEOUT);
        }
        engine.removeContainer(name);
    }

    /** Removes the container, its volume and its network. */
    void remove() throws InterruptedException {
        removeContainer(false);
        engine.callIfPresent(docker -> docker.removeVolumeCmd(name).exec());
        // The containers that published its ports leave the network by themselves.
        var deadline = Deadline.in(Duration.ofSeconds(20));
        while (true) {
            try {
                engine.callIfPresent(docker -> docker.removeNetworkCmd(name).exec());
                return;
            } catch (ContainerRuntimeException inUse) {
                if (!deadline.pause(Duration.ofMillis(200))) {
                    throw inUse;
                }
            }
        }
    }
}
