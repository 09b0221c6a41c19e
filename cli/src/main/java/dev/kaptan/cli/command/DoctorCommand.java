package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.admin.DoctorChecks;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.config.ListenPortChecker;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.platform.DoctorReportPrinter;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterLauncher;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;

/** Checks the host and the cluster, and says how to fix each problem. */
@Command(
        name = "doctor",
        description = {
            "Check this host for problems and say how to fix them.",
            "It changes nothing. The exit code is 1 if it finds a problem."
        },
        footer = {"  kaptan doctor", "  kaptan doctor --port 7443"})
final class DoctorCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "API server port to check instead of the saved one")
    private @Nullable Integer port;

    @Option(
            names = "--state-port",
            paramLabel = "PORT",
            description = "Store port to check instead of the saved one")
    private @Nullable Integer statePort;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        var diagnosis = new DoctorReportPrinter(System.out::println);
        new DoctorChecks(cluster, diagnosis, System.getenv()).checkHost();
        EngineCommand.pendingUpdate(cluster.directory()).ifPresent(diagnosis::note);
        int status = 0;
        if (cluster.state().isStopped()) {
            checkPorts(cluster, diagnosis);
            new ClusterLauncher(cluster, System.out)
                    .lastFailure()
                    .ifPresent(failure -> System.out.println("last start: " + failure));
        } else {
            System.out.println();
            status = new StatusCommand().print(cluster);
        }
        return diagnosis.isHealthy() && status == 0 ? 0 : 1;
    }

    private void checkPorts(ClusterHandle cluster, DoctorReportPrinter diagnosis)
            throws IOException {
        var config = new ConfigFile(cluster.directory()).readIfMarked();
        var options =
                new ClusterOptions(
                        cluster.directory(),
                        Objects.requireNonNullElse(port, config.number(ClusterSetting.PORT)),
                        Objects.requireNonNullElse(
                                statePort, config.number(ClusterSetting.STATE_PORT)),
                        config.number(ClusterSetting.STATE_MEMBERS),
                        config.number(ClusterSetting.NODES),
                        new NodeEngine.Simulated(),
                        ServiceNetwork.DEFAULT,
                        EtcdOptions.endpoints(config));
        var problems = ListenPortChecker.problems(options);
        problems.forEach(diagnosis::problem);
        if (problems.isEmpty()) {
            diagnosis.ok(
                    "the ports that follow from --port %d and --state-port %d are free"
                            .formatted(options.port(), options.statePort()));
        }
    }
}
