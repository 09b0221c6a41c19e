package dev.kaptan.state.postgres;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;

import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.PartitioningProxy;

import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** PostgreSQL in a container. It keeps its port when it is killed and restarted. */
public final class PostgresServer implements AutoCloseable {

    private static final AtomicInteger SCHEMAS = new AtomicInteger();

    private final PostgreSQLContainer container;
    private final int port = FreePort.any();
    private final String url = url(port);

    private PostgresServer() {
        container =
                new PostgreSQLContainer("postgres:16")
                        .withDatabaseName("kaptan")
                        .withUsername("kaptan")
                        .withPassword("secret")
                        .withCreateContainerCmdModifier(command ->
                                command.withHostConfig(
                                        HostConfig.newHostConfig()
                                                .withPortBindings(
                                                        PortBinding.parse(
                                                                "127.0.0.1:" + port + ":5432"))));
        container.start();
    }

    /** Starts a dedicated server that the test may kill. */
    public static PostgresServer start() {
        return new PostgresServer();
    }

    /** Returns the server that tests share, each with its own schemas. It stops with the JVM. */
    public static PostgresServer shared() {
        return SharedServerHolder.SERVER;
    }

    /** Returns why the shared server is unavailable, or null if it is available. */
    static String unavailableReason() {
        return SharedServerHolder.PROBLEM;
    }

    private static final class SharedServerHolder {
        private static final PostgresServer SERVER;
        private static final String PROBLEM;

        static {
            PostgresServer server = null;
            String problem = null;
            if (!DockerClientFactory.instance().isDockerAvailable()) {
                problem = "there is no container engine; tools/install-test-tools installs one";
            } else {
                try {
                    server = start();
                    Runtime.getRuntime().addShutdownHook(new Thread(server::close));
                } catch (RuntimeException e) {
                    problem = "postgres:16 does not start: " + e;
                }
            }
            SERVER = server;
            PROBLEM = problem;
        }
    }

    /** Returns a schema name that no other test uses. */
    public static String newSchema() {
        return "test_" + SCHEMAS.incrementAndGet();
    }

    /** Returns a proxy in front of the server. The caller closes it. */
    public PartitioningProxy newProxy() throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        return new PartitioningProxy(
                new InetSocketAddress(loopback, 0), new InetSocketAddress(loopback, port));
    }

    public static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/kaptan";
    }

    /** Returns the output of pg_dump. */
    public String dump() throws IOException, InterruptedException {
        return container
                .execInContainer(
                        "sh", "-c", "PGPASSWORD=secret pg_dump -h 127.0.0.1 -U kaptan kaptan")
                .getStdout();
    }

    public PostgresSettings settings(String schema, String name) {
        return settings(port, schema, name);
    }

    /** Like the other method, with the port of a proxy. */
    public static PostgresSettings settings(int port, String schema, String name) {
        return new PostgresSettings(
                url(port),
                "kaptan",
                "secret",
                schema,
                name,
                "http://127.0.0.1:2379",
                Duration.ofSeconds(20),
                Duration.ofMillis(500));
    }

    /** Returns the same settings as command-line arguments for the service. */
    public List<String> arguments(String schema, String name) {
        return List.of(
                "--kaptan.state.engine=postgresql",
                "--kaptan.state.name=" + name,
                "--kaptan.state.postgresql.url=" + url,
                "--kaptan.state.postgresql.username=kaptan",
                "--kaptan.state.postgresql.password=secret",
                "--kaptan.state.postgresql.schema=" + schema);
    }

    public Connection connect(String schema) throws SQLException {
        return DriverManager.getConnection(url + "?currentSchema=" + schema, "kaptan", "secret");
    }

    /** Simulates a power loss. The data directory is kept. */
    public void kill() {
        container.getDockerClient().killContainerCmd(container.getContainerId()).exec();
    }

    public void restart() {
        container.getDockerClient().startContainerCmd(container.getContainerId()).exec();
    }

    @Override
    public void close() {
        container.stop();
    }
}
