package dev.kaptan.cli.command.troubleshoot;

import dev.kaptan.cli.check.CheckInput;
import dev.kaptan.cli.check.CisBenchmarkFinding;
import dev.kaptan.cli.check.ClusterObjects;
import dev.kaptan.cli.check.ClusterSecurityProbes;
import dev.kaptan.cli.check.SecurityReport;
import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.text.TextTable;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.run.status.OutputFormat;
import dev.kaptan.standalone.store.EtcdStoreFactory;
import dev.kaptan.standalone.store.StoreEndpointsFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Runs the checks of the CIS Kubernetes Benchmark against a running cluster. */
@Command(
        name = "check",
        description = {
            "Check a cluster against the CIS Kubernetes Benchmark.",
            "The exit code is 1 if a check fails."
        },
        footer = {"  kaptan check security", "  kaptan check security -o json"})
@ClusterAccess(ClusterAccess.Need.NODES)
public final class CheckCommand implements Callable<Integer> {

    enum Subject {
        SECURITY;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(paramLabel = "security", description = "What to check")
    private Subject subject = Subject.SECURITY;

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: table or json",
            defaultValue = "table")
    private OutputFormat output = OutputFormat.TABLE;

    @Override
    public Integer call() throws IOException {
        var cluster = selector.cluster();
        cluster.requireNotPaused();
        cluster.require(cluster.layout().storeEndpoints());
        var report =
                switch (subject) {
                    case SECURITY -> SecurityReport.of(collectEvidence(cluster.directory()));
                };
        System.out.println(output.render(report, table(report)));
        return report.passed() ? 0 : 1;
    }

    public static CheckInput collectEvidence(Path directory) throws IOException {
        var endpoints = new StoreEndpointsFile(directory).read();
        try (var client = ApiClientFactory.client(new DataDirectoryLayout(directory).kubeconfig());
                var store = EtcdStoreFactory.open(endpoints)) {
            int shift =
                    URI.create(client.getMasterUrl().toString()).getPort()
                            - ClusterOptions.DEFAULT_PORT;
            var clusterProbes =
                    new ClusterSecurityProbes(
                            directory,
                            client,
                            store,
                            endpoints.uris(),
                            List.of(
                                    ServiceSettings.CONTROLLERS_PORT + shift,
                                    ServiceSettings.SCHEDULER_PORT + shift));
            return new CheckInput(
                    directory,
                    Files.getOwner(directory).getName(),
                    Instant.now(),
                    clusterProbes.all(),
                    ClusterObjects.read(client));
        }
    }

    private static String table(SecurityReport report) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("CIS", "RESULT", "CHECK"));
        for (CisBenchmarkFinding finding : report.findings()) {
            rows.add(
                    List.of(
                            finding.number(),
                            finding.result().name().toLowerCase(Locale.ROOT),
                            finding.title()));
        }
        var lines = new ArrayList<String>();
        List<String> table = TextTable.of(rows);
        lines.add(table.getFirst());
        for (int i = 0; i < report.findings().size(); i++) {
            lines.add(table.get(i + 1));
            String advice = report.findings().get(i).advice();
            if (!advice.isEmpty()) {
                lines.add("         -> " + advice);
            }
        }
        return String.join("\n", lines);
    }
}
