package dev.kaptan.state;

import dev.kaptan.state.postgres.NeedsPostgres;
import dev.kaptan.state.postgres.PostgresServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

import java.nio.file.Path;
import java.util.List;

/** Runs the same etcdctl commands against the PostgreSQL engine. */
@Tag("nightly")
@EnabledIf(
        value = "isOnPath",
        disabledReason = "there is no etcdctl on the PATH (Debian: etcd-client)")
@NeedsPostgres
class EtcdctlOnPostgresIT extends EtcdctlIT {

    @Override
    List<String> engine(Path directory) {
        return PostgresServer.shared().arguments(PostgresServer.newSchema(), "default");
    }
}
