package dev.kaptan.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * PostgreSQL as processes on loopback, for tests that need a standby or PgBouncer. The programs are
 * those in {@code KAPTAN_POSTGRES_BIN}, or else Debian's. Any password is accepted.
 */
public final class LocalPostgres implements AutoCloseable {
    public static final String USER = "postgres";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path programs =
            Path.of(
                    Objects.requireNonNullElseGet(
                            System.getenv("KAPTAN_POSTGRES_BIN"),
                            () -> run("pg_config", "--bindir")));
    private final Path directory = Path.of(run("mktemp", "-d", "/tmp/kaptan-postgres-XXXXXX"));
    private final int port = FreePort.any();
    private final List<ExternalCommand.BackgroundProcess> poolers = new ArrayList<>();
    private Path primary = directory.resolve("0");
    private int copies;

    /** Starts a new database with these lines in its configuration. */
    public LocalPostgres(String... settings) {
        program("initdb", "--no-sync", "--auth=trust", "--username=" + USER, "--pgdata=" + primary);
        append(
                primary.resolve("postgresql.conf"),
                "unix_socket_directories = ''\nlisten_addresses = '127.0.0.1'\n"
                        + String.join("\n", settings));
        start();
    }

    public int port() {
        return port;
    }

    public static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    /** Runs SQL on the primary, and returns its output. */
    public String sql(String text) {
        return sql(port, text);
    }

    /** Runs SQL through a port, which may be that of a pooler or a standby. */
    public String sql(int through, String text) {
        return command(
                        programs.resolve("psql").toString(),
                        "-XAtq",
                        "-vON_ERROR_STOP=1",
                        "-h127.0.0.1",
                        "-p" + through,
                        "-U" + USER)
                .withInput(text)
                .run(TIMEOUT)
                .orThrow()
                .strip();
    }

    public String dump() {
        return program(
                "pg_dump", "-h127.0.0.1", "-p" + port, "-U" + USER, "--clean", "--if-exists");
    }

    public void start() {
        start(primary, port);
    }

    private void start(Path data, int on) {
        program(
                "pg_ctl",
                "start",
                "--pgdata=" + data,
                "--log=" + data + ".log",
                "--options=-p " + on);
    }

    /** Stops the primary without a checkpoint. */
    public void crash() {
        program("pg_ctl", "stop", "--mode=immediate", "--pgdata=" + primary);
    }

    /** Starts an asynchronous standby. */
    public Standby newStandby() {
        var standby = new Standby();
        program(
                "pg_basebackup",
                "-h127.0.0.1",
                "-p" + port,
                "-U" + USER,
                "--write-recovery-conf",
                "--checkpoint=fast",
                "--no-sync",
                "--pgdata=" + standby.data);
        start(standby.data, standby.port);
        return standby;
    }

    /** A streaming replica. */
    public final class Standby {
        private final Path data = directory.resolve(Integer.toString(++copies));
        private final int port = FreePort.any();

        public int port() {
            return port;
        }

        /** Lets it receive all writes so far, and no later one. */
        public void detach() {
            var position = sql("SELECT pg_current_wal_lsn()");
            Polling.await("the standby")
                    .until(() ->
                            sql(port, "SELECT pg_last_wal_replay_lsn() >= '%s'".formatted(position))
                                    .equals("t"));
            sql(port, "ALTER SYSTEM SET primary_conninfo = ''; SELECT pg_reload_conf()");
            Polling.await("the end of the stream")
                    .until(() -> sql("SELECT count(*) FROM pg_stat_replication").equals("0"));
        }

        /** Makes it writable at its own port, beside the primary. */
        public void promote() {
            program("pg_ctl", "promote", "--pgdata=" + data);
        }

        /** Replaces the primary at its port, as a managed database does. */
        public void takeOver() {
            crash();
            promote();
            program("pg_ctl", "stop", "--pgdata=" + data);
            run("rm", "-r", primary.toString());
            primary = data;
            start();
        }
    }

    /** Starts PgBouncer with its defaults and these lines, and returns its port. */
    public int startPooler(String... settings) {
        int listen = FreePort.any();
        var config = directory.resolve(listen + ".ini");
        append(
                config,
                """
                [databases]
                postgres = host=127.0.0.1 port=%d user=%s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                %s\
                """
                        .formatted(port, USER, listen, String.join("\n", settings)));
        poolers.add(command("pgbouncer", config.toString()).start());
        poolers.getLast().awaitOutput("process up", TIMEOUT);
        return listen;
    }

    @Override
    public void close() {
        poolers.forEach(ExternalCommand.BackgroundProcess::close);
        for (int copy = 0; copy <= copies; copy++) { // most are stopped already
            command(
                            programs.resolve("pg_ctl").toString(),
                            "stop",
                            "--mode=immediate",
                            "--pgdata=" + directory.resolve(Integer.toString(copy)))
                    .run(TIMEOUT);
        }
        run("rm", "-r", directory.toString());
    }

    private String program(String name, String... arguments) {
        return run(
                Stream.concat(Stream.of(programs.resolve(name).toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private static String run(String... words) {
        return command(words).run(TIMEOUT).orThrow().strip();
    }

    /** Neither program runs as root. */
    private static ExternalCommand command(String... words) {
        var user =
                System.getProperty("user.name").equals("root")
                        ? Stream.of(
                                "setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups")
                        : Stream.<String>empty();
        return ExternalCommand.of(Stream.concat(user, Stream.of(words)).toArray(String[]::new))
                .in(Path.of("/"));
    }

    private static void append(Path file, String lines) {
        try {
            Files.writeString(
                    file, lines + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
