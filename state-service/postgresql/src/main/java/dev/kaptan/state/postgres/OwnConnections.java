package dev.kaptan.state.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

import javax.sql.DataSource;

/** A connection pool of the instance's own, and dedicated session connections. */
final class OwnConnections implements DatabaseConnections {

    /**
     * The pool size: one connection each for appends, linearizable reads, catching up, lease
     * renewals, lease expiry and row cleanup.
     */
    private static final int POOL_SIZE = 6;

    private final PostgresSettings settings;
    private final HikariDataSource pool;

    OwnConnections(PostgresSettings settings) {
        this.settings = settings;
        var config = new HikariConfig();
        config.setPoolName("state-database");
        config.setJdbcUrl(settings.url());
        config.setUsername(settings.username());
        config.setPassword(settings.password());
        config.setMaximumPoolSize(POOL_SIZE);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(1_000);
        config.setInitializationFailTimeout(settings.requestTimeout().toMillis());
        config.setDataSourceProperties(properties(settings));
        pool = new HikariDataSource(config);
    }

    @Override
    public DataSource pool() {
        return pool;
    }

    @Override
    public void close() {
        pool.close();
    }

    @Override
    public Connection openSession() throws SQLException {
        var properties = properties(settings);
        properties.setProperty("user", settings.username());
        properties.setProperty("password", settings.password());
        return DriverManager.getConnection(settings.url(), properties);
    }

    /**
     * Returns JDBC properties that limit every client-side and server-side wait to about the
     * request timeout. Otherwise a dead client's transaction could keep the lock that all writers
     * need.
     */
    private static Properties properties(PostgresSettings settings) {
        Duration timeout = settings.requestTimeout();
        var properties = new Properties();
        properties.setProperty("ApplicationName", "kaptan-state " + settings.name());
        properties.setProperty("currentSchema", settings.schema());
        properties.setProperty("connectTimeout", "2");
        properties.setProperty("socketTimeout", "" + (timeout.toSeconds() + 2));
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty(
                "options",
                "-c statement_timeout=%d -c idle_in_transaction_session_timeout=%d"
                        .formatted(timeout.toMillis(), timeout.toMillis()));
        return properties;
    }
}
