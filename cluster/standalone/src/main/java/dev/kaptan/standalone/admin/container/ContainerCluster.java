package dev.kaptan.standalone.admin.container;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.DockerLogins;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.snapshot.SavedCluster;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A cluster that runs in a container. Its data is in a volume, and its data directory on the host
 * holds only its options and the administrator's credentials.
 */
public final class ContainerCluster implements AutoCloseable {

    private static final String VOLUME = "/data";
    private static final String MARKER_NAME = "running";

    /** Names the cluster from {@code up} to {@code down}. The entrypoint then starts it. */
    private static final String RUNNING_MARKER = VOLUME + "/" + MARKER_NAME;

    /** The files that commands on the host read. */
    private static final List<String> EXPORTED =
            List.of(
                    "config.yaml",
                    "kubeconfig",
                    "pki/ca.crt",
                    "pki/clients/kubeconfig.crt",
                    "pki/clients/kubeconfig.key");

    private final ClusterHandle cluster;
    private final OuterEngine engine;
    private final NodeContainer container;
    private final String name;

    /** The data directory in the container. */
    private final String data;

    /** The paths in the container that output shows as the user's paths. */
    private final Map<String, String> hostPaths = new HashMap<>();

    private final String staging = "/tmp/kaptan-" + UUID.randomUUID();
    private int stagedFiles;

    /**
     * @param dockerHost the address of the engine
     */
    public ContainerCluster(ClusterHandle cluster, String dockerHost) {
        this.cluster = cluster;
        name = Objects.requireNonNullElse(cluster.name(), Installation.DEFAULT_CLUSTER);
        data = "/data/kaptan/" + name;
        engine = new OuterEngine(dockerHost);
        var suffix = Sha256.hex(cluster.directory().toString()).substring(0, 8);
        container = new NodeContainer(engine, dockerHost, "kaptan-" + name + "-" + suffix);
        EXPORTED.forEach(file ->
                hostPaths.put(data + "/" + file, cluster.directory().resolve(file).toString()));
    }

    /** Copies files into the running container, and returns the arguments that name them. */
    public interface StagedArguments {
        List<String> stage() throws IOException, InterruptedException;
    }

    /** Returns the name of the container, of its volume and of its network. */
    public String containerName() {
        return container.name();
    }

    /**
     * Starts the cluster, and returns the exit code.
     *
     * @param config the saved options with the flags applied
     * @param specified the settings that the command line has flags for
     */
    public int up(ClusterConfig config, Set<ClusterSetting> specified, StagedArguments staged)
            throws IOException, InterruptedException {
        var spec = NodeContainerSpec.of(config, System.getenv());
        var command = upCommand(config, specified);
        StagedArguments files =
                () -> {
                    shareLogins(config.path(ClusterSetting.DOCKER_LOGIN));
                    return staged.stage();
                };
        int code = isRunning() ? join(command, files) : start(spec, config, command, files);
        if (code == 0) {
            exportFiles();
        }
        return code;
    }

    /** The container can run no credential helper, so each start renews a copy of the logins. */
    private void shareLogins(@Nullable Path config) throws IOException, InterruptedException {
        container.shell(
                new ByteArrayInputStream(
                        config == null ? new byte[0] : new DockerLogins(config).withoutHelpers()),
                OutputStream.nullOutputStream(),
                "umask 077 && cat >\"$1\" && { [ -s \"$1\" ] || rm \"$1\"; }",
                data + "/" + cluster.layout().dockerLogins().getFileName());
    }

    /** The engine may have just restarted the container, whose entrypoint starts the cluster. */
    private int join(List<String> command, StagedArguments files)
            throws IOException, InterruptedException {
        container.start();
        return runWith(command, files);
    }

    private int runWith(List<String> command, StagedArguments files)
            throws IOException, InterruptedException {
        return run(Stream.concat(command.stream(), files.stage().stream()).toList());
    }

    private static List<String> upCommand(ClusterConfig config, Set<ClusterSetting> specified) {
        var command = new ArrayList<>(List.of("up"));
        for (var setting : specified) {
            if (setting != ClusterSetting.ENGINE) {
                var value = config.isSet(setting) ? config.get(setting) : ClusterConfig.NONE;
                command.add(setting.flag() + "=" + value);
            }
        }
        return command;
    }

    /**
     * Saves the options and the marker first, because the cluster keeps starting if this process is
     * interrupted. A failed start reverts both.
     */
    private int start(
            NodeContainerSpec spec,
            ClusterConfig config,
            List<String> command,
            StagedArguments files)
            throws IOException, InterruptedException {
        startContainer(spec);
        var file = cluster.layout().config();
        var saved = Files.exists(file) ? FileLimit.SETTINGS.readString(file) : null;
        new ConfigFile(cluster.directory())
                .write(config.with(ClusterSetting.ENGINE, ClusterConfig.NONE));
        int code = 1;
        try {
            importFiles();
            container.shell(
                    "echo \"$1\" >" + RUNNING_MARKER + " && sync " + RUNNING_MARKER + " /data",
                    name);
            code = runWith(command, files);
        } finally {
            if (code != 0) {
                restore(file, saved);
            }
        }
        if (code != 0) {
            removeMarker();
        }
        return code;
    }

    private static void restore(Path file, @Nullable String content) throws IOException {
        if (content == null) {
            Files.delete(file);
        } else {
            DurableFiles.write(file, content);
        }
    }

    private void removeMarker() throws IOException, InterruptedException {
        container.shell("rm -f " + RUNNING_MARKER + " && sync /data");
    }

    private void startContainer(NodeContainerSpec spec) throws IOException, InterruptedException {
        var host = engine.host();
        if (host.rootless() && host.cgroupV1()) {
            throw new UserException(
                    "a rootless engine needs cgroup v2 to run a cluster: boot with"
                            + " systemd.unified_cgroup_hierarchy=1, or use an engine that runs as"
                            + " root");
        }
        var image =
                new NodeImageBuilder(engine, cluster.installation(), System.out::println).provide();
        ClusterMetadata.update(
                cluster.directory(), metadata -> metadata.withOuterEngine(container.dockerHost()));
        try {
            if (!container.matches(image, spec)) {
                System.out.println("Creating the container " + container.name());
                container.recreate(image, spec);
            }
            try {
                startWithoutCluster();
            } catch (ContainerRuntimeException e) {
                if (OuterEngine.isPortInUse(e)
                        || container.isRunning()
                        || !container.ownsLocalhost()) {
                    throw e;
                }
                container.recreate(image, spec, false); // some engines publish no port over IPv6
                startWithoutCluster();
            }
        } catch (ContainerRuntimeException e) {
            throw new IOException(explain(e, spec), e);
        }
    }

    private void startWithoutCluster() throws IOException, InterruptedException {
        if (!container.isRunning()) {
            // Otherwise the entrypoint would start the cluster too, with its old options.
            container.truncate(VOLUME, MARKER_NAME);
        }
        container.start();
    }

    private String explain(ContainerRuntimeException failure, NodeContainerSpec spec) {
        var message = String.valueOf(failure.getMessage());
        if (OuterEngine.isPortInUse(failure)) {
            return "port %d is in use: stop the program that uses it, or choose another --port"
                    .formatted(spec.port());
        }
        if (message.matches("(?is).*(bind source path does not exist|mounts denied).*")) {
            return "the Docker engine cannot see a directory of --mount or --manifests: share it with the engine's VM (%s)"
                    .formatted(message);
        }
        if (message.contains("no space left")) {
            return "the disk of the Docker engine is full: free space, for example with docker"
                    + " system prune";
        }
        return "the Docker engine does not start the cluster's privileged container: " + message;
    }

    /**
     * Copies the options and the user's files into the container, and deletes those that are gone.
     */
    private void importFiles() throws IOException, InterruptedException {
        var files = new ArrayList<>(cluster.layout().userFiles());
        // The directory must be marked as Kaptan's before it holds other files.
        files.add(cluster.layout().marker());
        files.add(cluster.layout().config());
        Stream.of(cluster.layout().fileRegistries()).filter(Files::exists).forEach(files::add);
        var script =
                """
                mkdir -p "$1" && cd "$1" || exit
                [ ! -e ../../imported ] || xargs -d '\\n' rm -f -- <../../imported
                tar --quoting-style=literal -xv >../../imported\
                """;
        container.shell(
                new ByteArrayInputStream(TarArchives.of(cluster.directory(), files)),
                OutputStream.nullOutputStream(),
                script,
                data);
    }

    private void exportFiles() throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of(data));
        arguments.addAll(EXPORTED);
        var contents =
                container
                        .shell(
                                "cd \"$1\" && shift && for file; do cat \"$file\" && printf '\\0';"
                                        + " done",
                                arguments.toArray(String[]::new))
                        .split("\0");
        try (var _ = Platform.current().createPrivateFiles()) {
            for (int i = 0; i < EXPORTED.size(); i++) {
                var file = cluster.directory().resolve(EXPORTED.get(i));
                DurableFiles.write(file, contents[i]);
            }
        }
    }

    /** Returns whether the cluster was started and not stopped, and its container runs. */
    public boolean isRunning() throws IOException, InterruptedException {
        return container.isRunning()
                && !container.shell("cat " + RUNNING_MARKER + " 2>/dev/null || true").isEmpty();
    }

    /**
     * Makes sure that commands can run.
     *
     * @throws UserException if the container was stopped or removed
     */
    public void requireContainer() {
        if (!container.isRunning()) {
            throw new UserException(
                    "Kaptan is not running, because its container %s %s: %s starts it"
                            .formatted(
                                    container.name(),
                                    container.exists() ? "is stopped" : "does not exist",
                                    cluster.command("up")));
        }
    }

    /** Stops the cluster, and returns the exit code. Its container keeps running. */
    public int down(boolean keepPods) throws IOException, InterruptedException {
        if (!container.isRunning()) {
            System.out.println("Kaptan is not running.");
            return 0;
        }
        removeMarker();
        return run(keepPods ? List.of("down", "--keep-pods") : List.of("down"));
    }

    /** Runs a command of the CLI in the container, prints its output and returns its exit code. */
    public int run(List<String> arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("kaptan", arguments.getFirst(), "--name=" + name));
        command.addAll(arguments.subList(1, arguments.size()));
        var hostCommand = NodeContainerEnvironment.HOST_COMMAND + "=" + cluster.command("%s");
        try (var output = new HostPathPrinter(hostPaths, System.out, System.err)) {
            return container.run(command, List.of(hostCommand), output);
        }
    }

    /**
     * Returns a new path in the container that stands for a file of the host until this is closed.
     */
    public String stage(Path file) throws IOException, InterruptedException {
        container.shell("mkdir -p \"$1\"", staging);
        var path = "%s/%d.file".formatted(staging, stagedFiles++);
        hostPaths.put(path, file.toString());
        return path;
    }

    /** Hands over a passphrase, and returns the argument that names it. */
    public String stagePassphrase(String passphrase) throws IOException, InterruptedException {
        var staged = stage(Path.of("passphrase"));
        upload(
                new ByteArrayInputStream((passphrase + "\n").getBytes(StandardCharsets.UTF_8)),
                staged);
        return SavedCluster.PASSPHRASE_FLAG + "=" + staged;
    }

    /** Writes a file that {@link #stage} has named. */
    public void upload(InputStream content, String path) throws IOException, InterruptedException {
        container.shell(content, OutputStream.nullOutputStream(), "cat >\"$1\"", path);
    }

    /** Returns whether a file exists in the container. */
    public boolean has(String path) throws IOException, InterruptedException {
        return !container.shell("ls -d \"$1\" 2>/dev/null || true", path).isEmpty();
    }

    /** Replaces a file of the host with one of the container, atomically. */
    public void download(String path, Path file) throws IOException, InterruptedException {
        DurableFiles.stream(
                file,
                out -> container.shell(InputStream.nullInputStream(), out, "cat \"$1\"", path));
    }

    /** Copies the files below a directory of the container into one of the host. */
    public void downloadDirectory(String path, Path directory)
            throws IOException, InterruptedException {
        var archive = Files.createTempFile("kaptan-download", ".tar");
        try {
            try (var out = Files.newOutputStream(archive)) {
                container.shell(InputStream.nullInputStream(), out, "tar -C \"$1\" -c .", path);
            }
            TarArchives.extractPrivately(archive, directory);
        } finally {
            Files.delete(archive);
        }
    }

    /** Removes the container with all data and all published ports. */
    public void remove() throws InterruptedException {
        container.remove();
    }

    @Override
    public void close() throws IOException {
        try (engine) {
            if (stagedFiles > 0) {
                container.shell("rm -rf \"$1\"", staging);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
