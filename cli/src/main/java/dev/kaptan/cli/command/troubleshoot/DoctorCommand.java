package dev.kaptan.cli.command.troubleshoot;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.DoctorChecks;
import dev.kaptan.standalone.engine.EngineNotices;
import dev.kaptan.standalone.platform.DoctorReportPrinter;
import dev.kaptan.standalone.supervisor.ClusterLauncher;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Checks the host and the cluster, and says how to fix each problem. */
@Command(
        name = "doctor",
        description = {
            "Check this host for problems and say how to fix them.",
            "It changes nothing. The exit code is 1 if it finds a problem."
        },
        footer = {"  kaptan doctor", "  kaptan doctor --port 7443"})
@ClusterAccess(ClusterAccess.Need.DIAGNOSIS)
public final class DoctorCommand implements Callable<Integer> {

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
        var checks = new DoctorChecks(cluster, diagnosis, System.getenv());
        checks.checkHost();
        EngineNotices.pendingUpdate(cluster.directory()).ifPresent(diagnosis::note);
        int status = 0;
        if (cluster.state().isStopped()) {
            checks.checkPorts(port, statePort);
            new ClusterLauncher(cluster, System.out)
                    .lastFailure()
                    .ifPresent(failure -> System.out.println("last start: " + failure));
        } else {
            System.out.println();
            status = new StatusCommand().print(cluster);
        }
        return diagnosis.isHealthy() && status == 0 ? 0 : 1;
    }
}
