package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterLauncher;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;
import dev.kaptan.standalone.supervisor.ClusterStopper;
import dev.kaptan.standalone.supervisor.SupervisorClient;
import dev.kaptan.standalone.supervisor.install.Installation;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The options of the commands that start a cluster's JVM. */
final class StartOptions {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(names = "--foreground", description = "Stay in the foreground until Ctrl-C")
    private boolean foreground;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    ClusterHandle cluster() throws IOException {
        return selector.cluster();
    }

    boolean isForeground() {
        return foreground;
    }

    Map<ClusterSetting, String> settings() {
        return ConfigFlags.specifiedFlags(spec);
    }

    StartSteps steps() throws IOException {
        return new StartSteps(cluster(), settings());
    }

    /**
     * Runs a start between its {@link StartSteps}. One in the foreground ends only with the
     * cluster.
     */
    int withSteps(Start start) throws IOException, InterruptedException {
        var steps = steps();
        steps.check();
        if (foreground && ClusterConfig.DEFAULTS.with(settings()).isSet(ClusterSetting.IMAGE)) {
            throw new UserException("--image cannot be combined with --foreground");
        }
        int code = start.run();
        return code == 0 && !foreground ? steps.complete() : code;
    }

    /** Starts the cluster, and returns the exit code of the command. */
    interface Start {
        int run() throws IOException, InterruptedException;
    }

    /** Initializes the data directory, and returns its saved options with the flags applied. */
    ClusterConfig config() throws IOException {
        return ConfigFlags.resolve(
                spec, cluster().directory(), EnumSet.allOf(ClusterSetting.class));
    }

    /** Returns the flags for the cluster's JVM, which validates and saves them. */
    List<String> flags() throws IOException {
        return flags(cluster(), settings());
    }

    static List<String> flags(ClusterHandle cluster, Map<ClusterSetting, String> settings) {
        var flags = new ArrayList<String>();
        settings.forEach((setting, value) -> flags.add(setting.flag() + "=" + value));
        var name = cluster.name();
        if (name != null && !name.equals(Installation.DEFAULT_CLUSTER)) {
            flags.add("--name=" + name);
        }
        return flags;
    }

    /**
     * Starts the cluster's JVM and returns the exit code of the command.
     *
     * @param nextSteps returns the hints to print after the cluster has started in the background
     */
    int start(ClusterProcessRole role, Function<SupervisorClient.Ready, String> nextSteps)
            throws IOException, InterruptedException {
        var launcher = new ClusterLauncher(cluster(), System.out);
        if (foreground) {
            return runInForeground(launcher, role);
        }
        System.out.println(nextSteps.apply(launcher.start(role, flags())));
        return 0;
    }

    /** A signal stops the Pods too, as {@code down} does. */
    private int runInForeground(ClusterLauncher launcher, ClusterProcessRole role)
            throws IOException, InterruptedException {
        var stop = new StopSignal();
        stop.extendTimeout(ClusterStopper.TIMEOUT.plus(DownCommand.GRACE));
        stop.installShutdownHook();
        try {
            int code = launcher.runInForeground(role, flags());
            if (stop.await(Duration.ZERO)) {
                DownCommand.stopPods(cluster());
            }
            return code;
        } finally {
            stop.markStopped();
        }
    }
}
