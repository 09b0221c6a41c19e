package dev.kaptan.cli.it;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.LocalPostgres;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A store as a process of its own, with a small quota. */
final class SeparateStore implements AutoCloseable {
    enum Kind {
        BUILT_IN,
        ETCD,
        POSTGRESQL
    }

    private static final int QUOTA_BYTES = 48 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Kind kind;
    private final Path directory;
    private final String address = "127.0.0.1:" + FreePort.any();
    private final int apiPort = FreePort.any();
    private final LocalPostgres database;
    private final ServiceProcess server;

    /**
     * @param directory gets the keys of {@code kaptan pki}, for gateways at {@link #apiPort}
     */
    SeparateStore(Kind kind, Path directory) {
        this.kind = kind;
        this.directory = directory;
        var api = "https://127.0.0.1:" + apiPort;
        ExternalCommand.of(
                        ServiceProcess.java(
                                        "cli.Main",
                                        Stream.of(
                                                "pki",
                                                "--out=" + directory,
                                                "--server=" + api,
                                                "--internal-server=" + api,
                                                "--host=127.0.0.1"))
                                .toArray(String[]::new))
                .run(TIMEOUT)
                .orThrow();
        database = kind == Kind.POSTGRESQL ? new LocalPostgres("autovacuum_naptime = 5s") : null;
        var command =
                switch (kind) {
                    case ETCD ->
                            List.of(
                                    RealEtcd.binary("etcd").toString(),
                                    "--data-dir=" + directory.resolve("data"),
                                    "--listen-client-urls=" + url(),
                                    "--advertise-client-urls=" + url(),
                                    "--listen-peer-urls=http://127.0.0.1:" + FreePort.any(),
                                    "--quota-backend-bytes=" + QUOTA_BYTES,
                                    "--cert-file=" + key("etcd/server.crt"),
                                    "--key-file=" + key("etcd/server.key"));
                    case BUILT_IN ->
                            stateService(
                                    "data-dir=" + directory.resolve("data"), "snapshot-every=4MB");
                    case POSTGRESQL ->
                            stateService(
                                    "engine=postgresql",
                                    "postgresql.url=" + LocalPostgres.url(database.port()),
                                    "postgresql.username=" + LocalPostgres.USER);
                };
        server = new ServiceProcess(directory.resolve("store.log"), command);
    }

    private List<String> stateService(String... engine) {
        var properties =
                Stream.concat(
                        Stream.of(engine),
                        Stream.of(
                                "listen=" + address,
                                "quota=" + QUOTA_BYTES + "B",
                                "history-limit=16MB",
                                "tls.certificate=" + key("etcd/server.crt"),
                                "tls.key=" + key("etcd/server.key"),
                                "tls.client-ca=" + key("etcd/ca.crt")));
        return ServiceProcess.java(
                "state.StateApplication",
                Stream.concat(
                        Stream.of("--server.port=0"), properties.map("--kaptan.state."::concat)));
    }

    private String key(String name) {
        return directory.resolve("pki").resolve(name).toString();
    }

    int apiPort() {
        return apiPort;
    }

    String url() {
        return "https://" + address;
    }

    ServiceProcess server() {
        return server;
    }

    /** Returns null unless it is PostgreSQL. */
    LocalPostgres database() {
        return database;
    }

    /** Returns faults that may lose no acknowledged write. */
    List<Runnable> faults() {
        Runnable crashDatabase =
                () -> {
                    database.crash();
                    database.start();
                };
        return List.of(
                server::crash,
                kind == Kind.POSTGRESQL
                        ? crashDatabase
                        : () -> etcdctl("defrag", "--command-timeout=1m").orThrow());
    }

    ExternalCommand.Result etcdctl(String... arguments) {
        var connection =
                Stream.of(
                        RealEtcd.binary("etcdctl").toString(),
                        "--endpoints=" + url(),
                        "--cacert=" + key("etcd/ca.crt"),
                        "--cert=" + key("apiserver-etcd-client.crt"),
                        "--key=" + key("apiserver-etcd-client.key"));
        return ExternalCommand.of(
                        Stream.concat(connection, Stream.of(arguments)).toArray(String[]::new))
                .run(TIMEOUT);
    }

    /** Leaves out the write-ahead logs of etcd and PostgreSQL, which have limits of their own. */
    long bytesOnDisk() {
        return Long.parseLong(
                kind == Kind.POSTGRESQL
                        ? database.sql("SELECT pg_database_size(current_database())")
                        : ExternalCommand.of(
                                        "du",
                                        "-sb",
                                        "--exclude=wal",
                                        directory.resolve("data").toString())
                                .run(TIMEOUT)
                                .output()
                                .split("\t", 2)[0]);
    }

    @Override
    public void close() {
        try (database) {
            server.close();
        }
    }
}
