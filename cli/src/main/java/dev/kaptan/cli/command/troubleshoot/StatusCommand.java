package dev.kaptan.cli.command.troubleshoot;

import dev.kaptan.cli.options.StoreOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.join.JoinedNodeConfig;
import dev.kaptan.standalone.run.status.MemberTable;
import dev.kaptan.standalone.run.status.OutputFormat;
import dev.kaptan.standalone.run.status.StatusQuery;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;
import dev.kaptan.standalone.supervisor.ClusterState;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreStatusReport;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Prints the status of a cluster's processes, API server, nodes and store. */
@Command(
        name = "status",
        description = {
            "Show the status of the API server, the nodes and the store.",
            "The exit code is 0 if the cluster is healthy, 1 if it is not, and 3 if it is not"
                    + " running."
        },
        footer = {
            "  kaptan status",
            "  kaptan status -o json",
            "  kaptan status --endpoints 127.0.0.1:2379"
        })
@ClusterAccess(ClusterAccess.Need.DIAGNOSIS)
public final class StatusCommand implements Callable<Integer> {

    /**
     * The exit code of an init script for a service that is not running (LSB 5.0, section 22.2).
     */
    private static final int NOT_RUNNING = 3;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: table or json")
    private OutputFormat format = OutputFormat.TABLE;

    @Mixin private StoreOptions store = new StoreOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return store.hasEndpoints() ? printStore() : print(store.cluster());
    }

    /** Prints the status of a cluster and returns the exit code. */
    public int print(ClusterHandle cluster) throws IOException, InterruptedException {
        var state = cluster.state();
        if (format == OutputFormat.TABLE) {
            System.out.println(headline(cluster, state));
        }
        if (state.phase() != ClusterState.Phase.RUNNING || cluster.isJoinedNode()) {
            return printWithoutApi(cluster, state);
        }
        cluster.require(cluster.layout().kubeconfig());
        var report = StatusQuery.run(cluster, format);
        report.text().lines().forEach(System.out::println);
        return report.healthy() ? 0 : 1;
    }

    private static String headline(ClusterHandle cluster, ClusterState state) {
        var directory = "data directory " + cluster.directory();
        var process = state.describeProcess() + ", " + directory;
        return switch (state.phase()) {
            case STOPPED -> "Kaptan is not running (%s).".formatted(directory);
            case STARTING -> "Kaptan is starting (%s).".formatted(directory);
            case STOPPING -> "Kaptan is stopping (%s).".formatted(directory);
            case RESTARTING -> "Kaptan is restarting (%s).".formatted(directory);
            case PAUSED ->
                    "Kaptan is paused (%s): %s resumes it."
                            .formatted(process, cluster.command("resume"));
            case RUNNING ->
                    "%s is running (%s)."
                            .formatted(
                                    state.role() == ClusterProcessRole.STORE
                                            ? "Only the store"
                                            : "Kaptan",
                                    process);
        };
    }

    private int printWithoutApi(ClusterHandle cluster, ClusterState state) {
        var phase = state.phase();
        var json = new LinkedHashMap<String, Object>();
        var lines = new ArrayList<String>();
        json.put(
                "running",
                phase == ClusterState.Phase.RUNNING || phase == ClusterState.Phase.PAUSED);
        var node = JoinedNodeConfig.read(cluster.directory());
        if (phase == ClusterState.Phase.RUNNING && node != null) {
            json.put("node", node.node());
            json.put("api", node.server().toString());
            lines.add("node " + node.node() + " of " + node.server());
        } else if (!state.isStopped()) {
            json.put(phase.name().toLowerCase(Locale.ROOT), true);
        }
        state.restarts().describe().ifPresent(lines::add);
        print(json, String.join("\n", lines));
        return phase == ClusterState.Phase.RUNNING ? 0 : NOT_RUNNING;
    }

    private int printStore() throws IOException {
        try (var client = StoreClient.of(store.endpoints())) {
            var report = StoreStatusReport.of(client);
            print(report, MemberTable.of(report.members()));
            return report.healthy() ? 0 : 1;
        }
    }

    private void print(Object report, String table) {
        format.render(report, table).lines().forEach(System.out::println);
    }
}
