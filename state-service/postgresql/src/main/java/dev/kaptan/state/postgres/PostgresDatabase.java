package dev.kaptan.state.postgres;

import org.flywaydb.core.Flyway;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;

import javax.sql.DataSource;

/** Provides the repositories, connection pool and transactions for the migrated schema. */
final class PostgresDatabase implements AutoCloseable {

    private final PostgresSettings settings;
    private final DatabaseConnections connections;
    private final AnnotationConfigApplicationContext context;
    private final TransactionTemplate writing;
    private final TransactionTemplate reading;

    /**
     * Connects and migrates the schema. Flyway's lock serializes instances that start concurrently.
     */
    PostgresDatabase(PostgresSettings settings, DatabaseConnections connections) {
        this.settings = settings;
        this.connections = connections;
        try {
            migrate();
            this.context = context(connections.pool());
        } catch (RuntimeException e) {
            connections.close();
            throw e;
        }
        var manager = context.getBean(PlatformTransactionManager.class);
        this.writing = new TransactionTemplate(manager);
        this.reading = new TransactionTemplate(manager);
        reading.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        reading.setReadOnly(true);
    }

    PostgresSettings settings() {
        return settings;
    }

    Connection openSession() throws SQLException {
        return connections.openSession();
    }

    <T> T repository(Class<T> type) {
        return context.getBean(type);
    }

    JdbcTemplate jdbc() {
        return context.getBean(JdbcTemplate.class);
    }

    /**
     * Runs work in a READ COMMITTED transaction, so that statements after taking a lock see
     * everything that its previous holder wrote.
     */
    <T> T write(Supplier<T> work) {
        return writing.execute(status -> work.get());
    }

    /** Runs work in a transaction that reads one consistent snapshot. */
    <T> T read(Supplier<T> work) {
        return reading.execute(status -> work.get());
    }

    /** Returns the LISTEN/NOTIFY channel of the instances on this schema. */
    String channel() {
        return "kaptan " + settings.schema();
    }

    /** Returns the advisory lock ID for a name within this schema. */
    long advisoryLockId(String name) {
        return NameHash.of(channel() + "/" + name);
    }

    @Override
    public void close() {
        context.close();
        connections.close();
    }

    private void migrate() {
        Flyway.configure(PostgresDatabase.class.getClassLoader())
                .dataSource(connections.pool())
                .schemas(settings.schema())
                .locations("classpath:dev/kaptan/state/postgres/migration")
                .load()
                .migrate();
    }

    private static AnnotationConfigApplicationContext context(DataSource pool) {
        var context = new AnnotationConfigApplicationContext();
        context.setClassLoader(PostgresDatabase.class.getClassLoader());
        context.registerBean(DataSource.class, () -> pool);
        context.register(DatabaseConfiguration.class);
        context.refresh();
        return context;
    }
}
