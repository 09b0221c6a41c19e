package dev.kaptan.cli.command.save;

import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.store.EtcdctlEndpointParser;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreMigration;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Copies one store into another; each may be Kaptan's store or etcd. All API servers must be
 * stopped.
 */
@Command(
        name = "migrate-state",
        description = {
            "Copy one store into another.",
            "Each may be Kaptan's store or etcd. Stop all API servers first; kaptan store runs only"
                    + " the store."
        },
        footer = "  kaptan migrate-state --from 127.0.0.1:2379 --to etcd.example.org:2379")
@ClusterAccess(ClusterAccess.Need.EXTERNAL_STORE)
public final class MigrateStateCommand implements Callable<Integer> {

    @Option(
            names = "--from",
            description = "Endpoints of the source",
            required = true,
            split = ",",
            paramLabel = "ENDPOINTS")
    private List<String> from = List.of();

    @Option(
            names = "--from-cacert",
            paramLabel = "FILE",
            description = "CA certificate of the source")
    private @Nullable Path fromCa;

    @Option(
            names = "--from-cert",
            paramLabel = "FILE",
            description = "Client certificate for the source")
    private @Nullable Path fromCertificate;

    @Option(names = "--from-key", paramLabel = "FILE", description = "Client key for the source")
    private @Nullable Path fromKey;

    @Option(
            names = "--to",
            description = "Endpoints of the target",
            required = true,
            split = ",",
            paramLabel = "ENDPOINTS")
    private List<String> to = List.of();

    @Option(
            names = "--to-cacert",
            paramLabel = "FILE",
            description = "CA certificate of the target")
    private @Nullable Path toCa;

    @Option(
            names = "--to-cert",
            paramLabel = "FILE",
            description = "Client certificate for the target")
    private @Nullable Path toCertificate;

    @Option(names = "--to-key", paramLabel = "FILE", description = "Client key for the target")
    private @Nullable Path toKey;

    @Option(
            names = "--max-writes",
            paramLabel = "COUNT",
            defaultValue = "" + StoreMigration.DEFAULT_MAX_WRITES,
            description = "Maximum number of writes used to raise the target's revision")
    private long maxWrites;

    @Option(names = "--overwrite", description = "Delete the target's contents first")
    private boolean overwrite;

    @Override
    public Integer call() throws IOException {
        var source = EtcdctlEndpointParser.of(from, fromCa, fromCertificate, fromKey);
        var target = EtcdctlEndpointParser.of(to, toCa, toCertificate, toKey);
        try (var read = StoreClient.of(source);
                var written = StoreClient.of(target)) {
            var outcome =
                    new StoreMigration(read, written, maxWrites, overwrite, System.out::println)
                            .run();
            System.out.printf(
                    "Copied and verified %d keys and %d leases. The source is at revision %d, the"
                            + " target at %d.%n",
                    outcome.keys(), outcome.leases(), outcome.fromRevision(), outcome.toRevision());
            return 0;
        }
    }
}
