package dev.kaptan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import dev.kaptan.service.Cleanups;
import dev.kaptan.state.postgres.NeedsPostgres;
import dev.kaptan.state.postgres.PostgresServer;
import dev.kaptan.testing.PartitioningProxy;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import javax.sql.DataSource;

/** Replicas of an application with the default pool, on one database. */
@Tag("nightly")
@NeedsPostgres
class ReplicasIT {

    private static final String OLD_KEY = "A".repeat(43);
    private static final String NEW_KEY = "Q".repeat(43);
    private static final String PASSWORD = "open sesame, please";
    private static final int WRITERS = 30;
    private static final Duration REPLACEMENT = Duration.ofSeconds(30);

    private final Cleanups stop = new Cleanups();
    private final PostgresServer database = stop.own(PostgresServer.start());
    private final List<Replica> serving = new CopyOnWriteArrayList<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger failures = new AtomicInteger();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        DataSource database(@Value("${database.port}") int port) {
            var settings = PostgresServer.settings(port, "", "");
            var pool = new HikariDataSource();
            pool.setJdbcUrl(settings.url());
            pool.setUsername(settings.username());
            pool.setPassword(settings.password());
            // Otherwise the pool waits for ever for a connection that it opens during a partition.
            pool.addDataSourceProperty("socketTimeout", "10");
            return pool;
        }
    }

    private record Replica(ConfigurableApplicationContext context, PartitioningProxy network) {

        KubernetesClient client() {
            return context.getBean(KubernetesClient.class);
        }

        Status health() {
            return context.getBean("kaptanHealthIndicator", HealthIndicator.class)
                    .health()
                    .getStatus();
        }

        String createSecretInATransaction() {
            var secret =
                    new SecretBuilder()
                            .withNewMetadata()
                            .withName(UUID.randomUUID().toString())
                            .endMetadata()
                            .addToStringData("password", PASSWORD)
                            .build();
            return new TransactionTemplate(
                            new JdbcTransactionManager(context.getBean(DataSource.class)))
                    .execute(status -> client().resource(secret).create().getMetadata().getName());
        }

        List<Secret> secrets() {
            return client().secrets().list().getItems();
        }

        /** Needs the controllers, the scheduler and a node. */
        void awaitPodOfANewDeployment(String name) {
            Polling.await("a running Pod", REPLACEMENT)
                    .ignoreExceptions()
                    .until(() -> {
                        client().resource(PersistentClusterTest.WEB.replace("web", name))
                                .serverSideApply();
                        return !client().pods()
                                .withLabel("app", name)
                                .withField("status.phase", "Running")
                                .list()
                                .getItems()
                                .isEmpty();
                    });
        }
    }

    @AfterEach
    void stop() {
        stop.close();
    }

    private Replica start(String... properties) throws IOException {
        var network = stop.own(database.newProxy());
        var arguments =
                Stream.concat(
                        Stream.of("--database.port=" + network.port(), "--kaptan.cluster.nodes=1"),
                        Stream.of(properties).map("--kaptan.cluster."::concat));
        return new Replica(
                stop.own(
                        SpringApplication.run(Application.class, arguments.toArray(String[]::new))),
                network);
    }

    private Replica serve() throws IOException {
        var replica = start("encryption-keys=" + OLD_KEY);
        serving.add(replica);
        return replica;
    }

    private void write(AtomicBoolean running) {
        while (running.get()) {
            var replicas = List.copyOf(serving);
            var replica = replicas.get(ThreadLocalRandom.current().nextInt(replicas.size()));
            try {
                acknowledged.add(replica.createSecretInATransaction());
            } catch (RuntimeException e) {
                failures.incrementAndGet();
            }
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }

    private void awaitMoreWrites() {
        int before = acknowledged.size();
        Polling.await("further writes").until(() -> acknowledged.size() > before + 5 * WRITERS);
    }

    @Test
    void aClusterMovesBetweenTheDatabaseAndADirectoryOnlyOnRequest(@TempDir Path directory)
            throws IOException {
        serve().context().close();
        var key = "encryption-keys=" + OLD_KEY;
        var added = "directory=" + directory;

        assertThatThrownBy(() -> start(key, added))
                .hasStackTraceContaining("the cluster's objects are in the schema");
        start(key, added, "store=directory").context().close();
        assertThatThrownBy(() -> start(key, added, "store=data-source"))
                .hasStackTraceContaining("the store at the DataSource belongs to another cluster");
    }

    @Test
    void noWriteIsLostInARollingUpdateAPartitionAndARestartOfTheDatabase() throws Exception {
        var first = serve();
        var running = new AtomicBoolean(true);
        try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < WRITERS; i++) {
                    writers.execute(() -> write(running));
                }
                awaitMoreWrites();
                var second = serve();
                awaitMoreWrites();
                assertThat(failures).as("while the transactions exhaust the pool").hasValue(0);

                serving.remove(first);
                first.context().close();
                second.awaitPodOfANewDeployment("updated");
                var third = serve();

                second.network().partition();
                third.awaitPodOfANewDeployment("partitioned");
                assertThat(second.health()).isEqualTo(Status.DOWN);
                second.network().heal();
                Polling.await("the replica's return")
                        .until(() -> second.health().equals(Status.UP));

                database.kill();
                assertThat(third.health()).isEqualTo(Status.DOWN);
                database.restart();
                awaitMoreWrites();
            } finally {
                running.set(false);
            }
        }
        for (var replica : serving) {
            Polling.await("the database").until(() -> replica.health().equals(Status.UP));
            assertThat(replica.secrets())
                    .extracting(secret -> secret.getMetadata().getName())
                    .containsAll(acknowledged);
        }
        serving.getFirst().awaitPodOfANewDeployment("restarted");
        assertThat(showsSecrets()).isFalse();
    }

    private boolean showsSecrets() throws Exception {
        var dump = database.dump();
        assertThat(dump).contains(hex("/registry/secrets/"), hex("/kaptan/embedded-keys/"));
        var encoded = Base64.getEncoder().encodeToString(PASSWORD.getBytes(StandardCharsets.UTF_8));
        return dump.contains(hex(encoded)) || dump.contains(hex("\"private\":"));
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private void assertReadsTheSecret(String... properties) throws IOException {
        var replica = start(properties);
        assertThat(replica.secrets()).hasSize(1);
        replica.context().close();
    }

    @Test
    void existingSecretsAreEncryptedAndKeysRotate() throws Exception {
        var plain = start("encrypt=false");
        plain.createSecretInATransaction();
        plain.client().secrets().withName(plain.createSecretInATransaction()).delete();
        plain.context().close();
        assertThat(showsSecrets()).isTrue();

        assertReadsTheSecret("encryption-keys=" + OLD_KEY);
        assertThat(showsSecrets()).as("also in earlier revisions").isFalse();

        for (var wrong : List.of("encryption-keys=" + NEW_KEY, "encrypt=false")) {
            assertThatThrownBy(() -> start(wrong))
                    .hasMessageContaining(
                            "is encrypted with a key that kaptan.cluster.encryption-keys lacks");
        }
        assertReadsTheSecret("encryption-keys=" + NEW_KEY + "," + OLD_KEY);
        assertReadsTheSecret("encryption-keys=" + NEW_KEY);
        assertReadsTheSecret("encryption-keys=" + NEW_KEY, "encrypt=false");
        assertThat(showsSecrets()).isTrue();
    }
}
