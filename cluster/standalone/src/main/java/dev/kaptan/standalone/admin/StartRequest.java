package dev.kaptan.standalone.admin;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.CommandErrors;
import dev.kaptan.standalone.config.ClusterFlags;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.run.JoinedNodeRunner;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterLauncher;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;
import dev.kaptan.standalone.supervisor.ClusterStopper;
import dev.kaptan.standalone.supervisor.SupervisorClient;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * What a command asks of a start.
 *
 * @param foreground whether the command stays until a signal ends the cluster
 * @param source the export to create the cluster from; null to start an ordinary one
 */
public record StartRequest(
        ClusterHandle cluster,
        ClusterFlags flags,
        boolean foreground,
        @Nullable CloneSource source) {

    static final String RESTARTING =
            "Restarting Kaptan with the changed options. Its Pods keep running.";

    /** Starts the cluster, and returns the exit code of the command. */
    interface Start {
        int run() throws IOException, InterruptedException;
    }

    /** Checks the flags against the host and the existing nodes, and changes nothing. */
    public void check() throws IOException {
        new StartChecks(cluster, flags.settings()).check();
        if (foreground
                && ClusterConfig.DEFAULTS.with(flags.settings()).isSet(ClusterSetting.IMAGE)) {
            throw new UserException("--image cannot be combined with --foreground");
        }
    }

    /**
     * Returns a request for a clone, after all checks of the file; see {@link CloneSource#read}.
     */
    public StartRequest from(Path file, IOSupplier<String> passphrase, boolean shareVolumes)
            throws IOException {
        return new StartRequest(
                cluster,
                flags,
                foreground,
                CloneSource.read(file, passphrase, shareVolumes, cluster, flags.settings()));
    }

    /** Returns the requested engine, or null to keep or to choose one. */
    @Nullable String engine() throws IOException {
        var flag = flags.get(ClusterSetting.ENGINE);
        if (flag != null) {
            return flag.equals(ClusterConfig.NONE) ? null : flag;
        }
        if (source != null && source.engine() != null) {
            return source.engine();
        }
        // An existing cluster has chosen its place.
        return cluster.exists() ? null : flags.saved().get(ClusterSetting.ENGINE);
    }

    /** Returns whether the flags change a saved option. A container has no engine among those. */
    boolean changesOptions() throws IOException {
        var saved = flags.saved();
        var changed =
                saved.with(flags.settings())
                        .withList(ClusterSetting.IMAGE, saved.list(ClusterSetting.IMAGE));
        return (cluster.outerEngine() == null
                        ? changed
                        : changed.with(ClusterSetting.ENGINE, ClusterConfig.NONE))
                .differsFrom(saved);
    }

    /** Returns the flags for the cluster's process, which validates and saves them. */
    List<String> arguments() {
        var arguments = new ArrayList<String>();
        flags.settings().forEach((setting, value) -> arguments.add(setting.flag() + "=" + value));
        var name = cluster.name();
        if (name != null && !name.equals(Installation.DEFAULT_CLUSTER)) {
            arguments.add("--name=" + name);
        }
        return arguments;
    }

    /**
     * Starts a process of the cluster on this host, and returns the exit code of the command.
     *
     * @param nextSteps returns the hints to print after it has started in the background
     */
    public int launch(ClusterProcessRole role, Function<SupervisorClient.Ready, String> nextSteps)
            throws IOException, InterruptedException {
        var launcher = new ClusterLauncher(cluster, System.out);
        if (foreground) {
            return runInForeground(launcher, role);
        }
        System.out.println(nextSteps.apply(launcher.start(role, arguments())));
        return 0;
    }

    /** A signal stops the Pods too, as {@code down} does. */
    private int runInForeground(ClusterLauncher launcher, ClusterProcessRole role)
            throws IOException, InterruptedException {
        var stop = new StopSignal();
        stop.extendTimeout(ClusterStopper.TIMEOUT_WITH_PODS);
        stop.installShutdownHook();
        try {
            int code = launcher.runInForeground(role, arguments());
            if (stop.await(Duration.ZERO)) {
                HostPlace.of(cluster).stopPods();
            }
            return code;
        } finally {
            stop.markStopped();
        }
    }

    /** Checks that a restart can apply the flags, and returns the options that it replaces. */
    ClusterConfig requireRestartable() throws IOException {
        cluster.require(
                cluster.isJoinedNode() ? cluster.layout().membership() : cluster.layout().pki());
        for (var setting : flags.settings().keySet()) {
            if (cluster.isJoinedNode() && !JoinedNodeRunner.SETTINGS.contains(setting)) {
                throw new UserException(setting.flag() + " does not apply to a joined node");
            }
        }
        return new ConfigFile(cluster.directory()).read();
    }

    /** Most options are checked only by the start, so a mistake must not leave the cluster down. */
    int startOrRevert(Start withNewOptions, Start withPreviousOptions)
            throws IOException, InterruptedException {
        if (flags.settings().isEmpty() || foreground) {
            return withNewOptions.run();
        }
        try {
            if (withNewOptions.run() == 0) {
                return 0;
            }
        } catch (IllegalArgumentException rejected) {
            CommandErrors.print(rejected);
        }
        System.out.println("Keeping the previous options");
        withPreviousOptions.run();
        return 1;
    }
}
