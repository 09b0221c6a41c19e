package dev.kaptan.cli.command;

import dev.kaptan.cli.output.MemberTable;
import dev.kaptan.cli.status.StatusReport;
import dev.kaptan.cli.store.StoreOptions;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreReport;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Prints the status of the API server, the nodes and the store of a running cluster. */
@Command(
        name = "status",
        description = "Show the status of the API server, the nodes and the store")
public final class StatusCommand implements Callable<Integer> {

    @Mixin private StoreOptions store = new StoreOptions();

    @Option(
            names = {"-o", "--output"},
            defaultValue = "table")
    private OutputFormat output = OutputFormat.TABLE;

    enum OutputFormat {
        TABLE,
        JSON
    }

    @Override
    public Integer call() throws IOException {
        return store.hasEndpoints()
                ? printStoreStatus()
                : printClusterStatus(store.dataDirectory());
    }

    private int printClusterStatus(@Nullable Path directory) throws IOException {
        if (directory == null || !Files.exists(directory.resolve("kubeconfig"))) {
            throw new IllegalArgumentException(
                    "there is no cluster in " + directory + ": run ./kaptan up to create one");
        }
        var report = StatusReport.of(directory);
        print(report, report.table());
        return report.healthy() ? 0 : 1;
    }

    private int printStoreStatus() throws IOException {
        try (var client = StoreClient.of(store.endpoints())) {
            var report = StoreReport.of(client);
            print(report, MemberTable.of(report.members()));
            return report.healthy() ? 0 : 1;
        }
    }

    private void print(Object report, String table) {
        System.out.println(
                switch (output) {
                    case TABLE -> table;
                    case JSON -> new KubernetesSerialization().asJson(report);
                });
    }
}
