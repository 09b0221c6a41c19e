package dev.kaptan.robustness.cluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** PostgreSQL in a container. It keeps its data and port when it is killed and restarted. */
public final class PostgresContainer implements AutoCloseable {

    private static final String IMAGE = "postgres:16";

    /** Used as the database name, user name and password. */
    static final String NAME = "kaptan";

    private static final int TRIES = 600;

    private final String container;
    private final int port;

    private PostgresContainer(String container, int port) {
        this.container = container;
        this.port = port;
    }

    /** Starts a database and waits until it is ready. */
    public static PostgresContainer start(PortAllocator ports)
            throws IOException, InterruptedException {
        int port = ports.next();
        var container =
                ExternalCommand.run(
                        "docker",
                        "run",
                        "--detach",
                        "--publish=127.0.0.1:" + port + ":5432",
                        "--env=POSTGRES_DB=" + NAME,
                        "--env=POSTGRES_USER=" + NAME,
                        "--env=POSTGRES_PASSWORD=" + NAME,
                        IMAGE);
        var postgresContainer = new PostgresContainer(container, port);
        try {
            postgresContainer.awaitReady();
        } catch (IOException | InterruptedException e) {
            postgresContainer.close();
            throw e;
        }
        return postgresContainer;
    }

    /** Returns why no container can run on this host, or null if one can. */
    public static @Nullable String unavailableReason() throws InterruptedException {
        try {
            ExternalCommand.run("docker", "image", "inspect", "--format={{.Id}}", IMAGE);
            return null;
        } catch (IOException e) {
            return "no container engine, or no image " + IMAGE + ": " + e.getMessage();
        }
    }

    int port() {
        return port;
    }

    /** Returns the JDBC URL for the database at a loopback port, which may be a proxy's. */
    static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + NAME;
    }

    /** Kills the container with SIGKILL. */
    public void kill() throws IOException, InterruptedException {
        ExternalCommand.run("docker", "kill", container);
    }

    /** Freezes the container. */
    public void pause() throws IOException, InterruptedException {
        ExternalCommand.run("docker", "pause", container);
    }

    /** Unfreezes or restarts the container. */
    public void heal() throws IOException, InterruptedException {
        var status =
                ExternalCommand.run("docker", "inspect", "--format={{.State.Status}}", container);
        switch (status) {
            case "running" -> {}
            case "paused" -> ExternalCommand.run("docker", "unpause", container);
            default -> ExternalCommand.run("docker", "start", container);
        }
    }

    /**
     * Waits until PostgreSQL accepts TCP connections. Its Unix socket responds too early, during
     * initialization.
     */
    private void awaitReady() throws IOException, InterruptedException {
        for (int attempt = 0; attempt < TRIES; attempt++) {
            try {
                ExternalCommand.run("docker", "exec", container, "pg_isready", "--host=127.0.0.1");
                return;
            } catch (IOException notYet) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
        throw new IOException("PostgreSQL in container " + container + " does not respond");
    }

    @Override
    public void close() throws IOException {
        try {
            ExternalCommand.run("docker", "rm", "--force", "--volumes", container);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("container " + container + " was not removed", e);
        }
    }
}
