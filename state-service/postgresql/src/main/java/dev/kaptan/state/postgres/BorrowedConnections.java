package dev.kaptan.state.postgres;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.AbstractDataSource;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import javax.sql.DataSource;

/**
 * Connections of an application's {@link DataSource}, which the store keeps while it runs. If it
 * borrowed one for each call, it would wait for the transactions that wait for it. One that breaks
 * or no longer leads to the primary is replaced.
 */
final class BorrowedConnections extends AbstractDataSource implements DatabaseConnections {

    /** One for notifications, one for appends, and one for the short queries beside them. */
    private static final int RESERVED = 3;

    private static final Duration RESERVE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration IDLE_WAIT = Duration.ofSeconds(2);
    private static final Duration REPLACE_PAUSE = Duration.ofMillis(200);
    private static final Logger LOG = LoggerFactory.getLogger(BorrowedConnections.class);

    private final DataSource application;

    private final int socketTimeoutMillis;

    private final BlockingQueue<Loan> idle = new LinkedBlockingQueue<>();
    private volatile boolean closed;

    /**
     * @throws SQLException if the database is unusable, or the pool would have no connection left
     */
    BorrowedConnections(DataSource application, PostgresSettings settings) throws SQLException {
        this.application = application;

        socketTimeoutMillis = Math.toIntExact(settings.requestTimeout().plusSeconds(2).toMillis());
        idle.add(borrow());
        for (int count = 1; count <= RESERVED; count++) {
            reserveAnother(count);
        }
        idle.remove().giveBack();
    }

    private void reserveAnother(int count) throws SQLException {
        try {
            if (borrowInBackground().join(RESERVE_TIMEOUT)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
        throw new SQLException(
                "the pool has %d connections, and needs at least %d: Kaptan keeps %d of them"
                        .formatted(count, RESERVED + 1, RESERVED));
    }

    /** Waits for the pool on another thread, because its timeout is longer than a request's. */
    private Thread borrowInBackground() {
        return Thread.ofVirtual()
                .name("state-connection")
                .start(() -> {
                    while (!closed) {
                        try {
                            keep(borrow());
                            return;
                        } catch (SQLException | RuntimeException e) {
                            LOG.debug("the pool has no connection yet", e);
                            LockSupport.parkNanos(REPLACE_PAUSE.toNanos());
                        }
                    }
                });
    }

    private void keep(Loan loan) {
        idle.add(loan);
        if (closed) {
            close();
        }
    }

    @Override
    public DataSource pool() {
        return this;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return new Use(take()).proxy();
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    private Loan take() throws SQLException {
        try {
            var loan = idle.poll(IDLE_WAIT.toNanos(), TimeUnit.NANOSECONDS);
            if (loan != null) {
                return loan;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new SQLTransientConnectionException("there is no connection to the database");
    }

    private Loan borrow() throws SQLException {
        var connection = application.getConnection();
        try {
            var product = connection.getMetaData().getDatabaseProductName();
            if (!product.equals("PostgreSQL")) {
                throw new SQLException(
                        "the database is %s, and only PostgreSQL is supported".formatted(product));
            }
            return new Loan(connection);
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** One use of a kept connection, which ends when the proxy is closed. */
    private final class Use {
        private final Loan loan;

        private boolean failed;
        private boolean ended;

        Use(Loan loan) {
            this.loan = loan;
        }

        Connection proxy() {
            return (Connection) intercept(Connection.class, loan.connection, null);
        }

        /**
         * Statements are intercepted too, because a stream closes the connection of its statement.
         */
        private Object intercept(Class<?> type, Object target, @Nullable Object owner) {
            return Proxy.newProxyInstance(
                    Loan.class.getClassLoader(),
                    new Class<?>[] {type},
                    (proxy, method, arguments) -> {
                        var name = method.getName();
                        if (name.equals("equals")) {
                            return proxy == arguments[0];
                        }
                        if (name.equals("getConnection")) {
                            return owner;
                        }
                        if (name.equals("close") && owner == null) {
                            end();
                            return null;
                        }
                        try {
                            var result = method.invoke(target, arguments);
                            return Statement.class.isAssignableFrom(method.getReturnType())
                                    ? intercept(method.getReturnType(), result, proxy)
                                    : result;
                        } catch (InvocationTargetException e) {
                            failed = true;
                            throw e.getTargetException();
                        }
                    });
        }

        /** After an error, the connection may be broken or within a transaction. */
        private void end() {
            if (ended) {
                return;
            }
            ended = true;
            if (failed && !loan.reset()) {
                loan.discard();
                borrowInBackground();
            } else {
                keep(loan);
            }
        }
    }

    /** A connection from its borrowing to its return. */
    private final class Loan {
        private final Connection connection;
        private final boolean autoCommit;
        private final int networkTimeout;

        Loan(Connection connection) throws SQLException {
            this.connection = connection;
            autoCommit = connection.getAutoCommit();
            networkTimeout = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, socketTimeoutMillis);
            connection.setAutoCommit(true);
        }

        /** Ends an open transaction. Returns false if the connection is broken or cannot write. */
        boolean reset() {
            try {
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                    connection.setAutoCommit(true);
                }
                try (var statement = connection.createStatement();
                        var row = statement.executeQuery("SHOW transaction_read_only")) {
                    return row.next() && !row.getBoolean(1);
                }
            } catch (SQLException e) {
                LOG.debug("a connection is broken", e);
                return false;
            }
        }

        void giveBack() {
            if (!reset()) {
                discard();
                return;
            }
            try (connection) {
                connection.setAutoCommit(autoCommit);
                connection.setNetworkTimeout(Runnable::run, networkTimeout);
            } catch (SQLException e) {
                LOG.debug("failed to return a connection", e);
            }
        }

        /** Ends the connection, so that the pool opens another. */
        void discard() {
            try (connection) {
                connection.abort(Runnable::run);
            } catch (SQLException e) {
                LOG.debug("failed to close a broken connection", e);
            }
        }
    }

    /** Returns the connections, each once its use has ended. The application closes its pool. */
    @Override
    public void close() {
        closed = true;
        for (var loan = idle.poll(); loan != null; loan = idle.poll()) {
            loan.giveBack();
        }
    }
}
