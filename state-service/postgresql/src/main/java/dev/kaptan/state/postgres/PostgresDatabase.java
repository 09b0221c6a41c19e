package dev.kaptan.state.postgres;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.relational.core.mapping.NamingStrategy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;

import javax.sql.DataSource;

/**
 * Provides the repositories, connection pool and transactions for the migrated schema. Names are
 * qualified and settings are local to a transaction, so no session changes.
 */
final class PostgresDatabase implements AutoCloseable {

    private final PostgresSettings settings;
    private final DatabaseConnections connections;
    private final AnnotationConfigApplicationContext context;
    private final TransactionTemplate transactions;
    private final String limits;

    /** Connects and migrates the schema. */
    PostgresDatabase(PostgresSettings settings, DatabaseConnections connections) {
        this.settings = settings;
        this.connections = connections;
        // Without the timeouts, the transaction of a lost instance would keep the lock of all
        // writers.
        // An acknowledged write must survive a crash, whatever the database's default is.
        this.limits =
                """
                SELECT set_config('statement_timeout', '%1$d', true),
                    set_config('idle_in_transaction_session_timeout', '%1$d', true),
                    CASE WHEN current_setting('synchronous_commit') <> 'remote_apply'
                        THEN set_config('synchronous_commit', 'on', true) END
                """
                        .formatted(settings.requestTimeout().toMillis());
        try {
            this.context = context(connections.pool(), settings.schema());
            this.transactions =
                    new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            new SchemaMigration(this).run();
        } catch (RuntimeException e) {
            connections.close();
            throw e;
        }
    }

    PostgresSettings settings() {
        return settings;
    }

    Connection connection() throws SQLException {
        return connections.pool().getConnection();
    }

    /** Returns a table's qualified name. */
    String table(String name) {
        return "\"%s\".%s".formatted(settings.schema(), name);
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
        return transaction(beginWrite(), work);
    }

    /**
     * Like {@link #write}, for work that saves a round trip by sending {@link #beginWrite} itself.
     */
    <T> T writeWithoutBegin(Supplier<T> work) {
        return transactions.execute(status -> work.get());
    }

    /** Returns the two statements with which a writing transaction begins. */
    String beginWrite() {
        return "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; " + limits;
    }

    /** Runs work in a transaction that reads one consistent snapshot. */
    <T> T read(Supplier<T> work) {
        return transaction(
                "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY; " + limits, work);
    }

    /** JDBC's methods for the isolation level would change the session. */
    private <T> T transaction(String begin, Supplier<T> work) {
        return transactions.execute(status -> {
            jdbc().execute(begin);
            return work.get();
        });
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

    private static AnnotationConfigApplicationContext context(DataSource pool, String schema) {
        var context = new AnnotationConfigApplicationContext();
        context.setClassLoader(PostgresDatabase.class.getClassLoader());
        context.registerBean(DataSource.class, () -> pool);
        context.registerBean(
                NamingStrategy.class,
                () ->
                        new NamingStrategy() {
                            @Override
                            public String getSchema() {
                                return schema;
                            }
                        });
        context.register(DatabaseConfiguration.class);
        context.refresh();
        return context;
    }
}
