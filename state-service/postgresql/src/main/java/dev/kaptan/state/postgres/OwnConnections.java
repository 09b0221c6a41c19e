package dev.kaptan.state.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;

import java.sql.SQLException;

import javax.sql.DataSource;

/** A connection pool of the instance's own. */
final class OwnConnections implements DatabaseConnections {
    /**
     * The pool size: one connection each for notifications, appends, linearizable reads, heartbeats
     * and catching up, lease renewals, lease expiry and row cleanup.
     */
    private static final int POOL_SIZE = 7;

    private static final String READ_ONLY_SQL_TRANSACTION = "25006";

    private final HikariDataSource pool;

    OwnConnections(PostgresSettings settings) throws SQLException {
        // Behind a pooler, a prepared statement would stay in a session that others get.
        var unprepared = config(settings);
        unprepared.addDataSourceProperty("prepareThreshold", "0");
        boolean direct;
        try (var trial = new HikariDataSource(unprepared);
                var connection = trial.getConnection()) {
            direct = DatabaseConnections.isDirect(connection);
        }
        pool = new HikariDataSource(direct ? config(settings) : unprepared);
    }

    /** The URL overrides these properties. A pooler accepts none that sets a server's parameter. */
    private static HikariConfig config(PostgresSettings settings) {
        var config = new HikariConfig();
        config.setPoolName("state-database");
        config.setJdbcUrl(settings.url());
        config.setUsername(settings.username());
        config.setPassword(settings.password());
        config.setMaximumPoolSize(POOL_SIZE);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(1_000);
        config.setInitializationFailTimeout(settings.requestTimeout().toMillis());
        config.setExceptionOverride(new EvictReadOnly());
        config.addDataSourceProperty("ApplicationName", "kaptan-state " + settings.name());
        config.addDataSourceProperty("targetServerType", "primary");
        config.addDataSourceProperty("connectTimeout", "2");
        config.addDataSourceProperty(
                "socketTimeout", "" + (settings.requestTimeout().toSeconds() + 2));
        config.addDataSourceProperty("tcpKeepAlive", "true");
        return config;
    }

    /** A connection to a former primary stays open, although the address has moved on. */
    private static final class EvictReadOnly implements SQLExceptionOverride {
        @java.lang.Override
        public SQLExceptionOverride.Override adjudicate(SQLException failure) {
            return READ_ONLY_SQL_TRANSACTION.equals(failure.getSQLState())
                    ? SQLExceptionOverride.Override.MUST_EVICT
                    : SQLExceptionOverride.Override.CONTINUE_EVICT;
        }
    }

    @Override
    public DataSource pool() {
        return pool;
    }

    @Override
    public void close() {
        pool.close();
    }
}
