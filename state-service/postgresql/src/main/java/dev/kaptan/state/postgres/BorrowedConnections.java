package dev.kaptan.state.postgres;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.AbstractDataSource;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import javax.sql.DataSource;

/**
 * Connections of an application's {@link DataSource}. Each gets the store's settings while it is
 * borrowed, and returns to the application with the settings that it had.
 */
final class BorrowedConnections extends AbstractDataSource implements DatabaseConnections {

    private static final List<String> SETTINGS =
            List.of(
                    "search_path",
                    "statement_timeout",
                    "idle_in_transaction_session_timeout",
                    "synchronous_commit",
                    "default_transaction_isolation");

    /** The server evaluates a target list from left to right, so it returns the earlier values. */
    private static final String SWAP =
            SETTINGS.stream()
                    .map("current_setting('%1$s'), set_config('%1$s', ?, false)"::formatted)
                    .collect(Collectors.joining(", ", "SELECT ", ""));

    private static final String END_SESSION = "UNLISTEN *; SELECT pg_advisory_unlock_all()";

    private final DataSource application;
    private final List<String> values;
    private final int socketTimeoutMillis;

    BorrowedConnections(DataSource application, PostgresSettings settings) {
        this.application = application;
        var timeout = Long.toString(settings.requestTimeout().toMillis());
        // An acknowledged write must survive a crash, even if the application's own need not.
        values = List.of(settings.schema(), timeout, timeout, "on", "read committed");
        socketTimeoutMillis = Math.toIntExact(settings.requestTimeout().plusSeconds(2).toMillis());
    }

    @Override
    public DataSource pool() {
        return this;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return borrow(false);
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public Connection openSession() throws SQLException {
        return borrow(true);
    }

    private Connection borrow(boolean session) throws SQLException {
        var connection = application.getConnection();
        try {
            var product = connection.getMetaData().getDatabaseProductName();
            if (!product.equals("PostgreSQL")) {
                throw new SQLException(
                        "the database is %s, and only PostgreSQL is supported".formatted(product));
            }
            return new Loan(connection, session).proxy();
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private final class Loan {

        private final Connection connection;
        private final boolean session;
        private final boolean autoCommit;
        private final int networkTimeout;
        private final List<String> earlier;
        private boolean returned;

        Loan(Connection connection, boolean session) throws SQLException {
            this.connection = connection;
            this.session = session;
            autoCommit = connection.getAutoCommit();
            networkTimeout = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, socketTimeoutMillis);
            connection.setAutoCommit(true);
            earlier = swap(values);
        }

        Connection proxy() {
            return (Connection) intercept(Connection.class, connection, null);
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
                            giveBack();
                            return null;
                        }
                        try {
                            var result = method.invoke(target, arguments);
                            return Statement.class.isAssignableFrom(method.getReturnType())
                                    ? intercept(method.getReturnType(), result, proxy)
                                    : result;
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    });
        }

        private List<String> swap(List<String> wanted) throws SQLException {
            try (var statement = connection.prepareStatement(SWAP)) {
                for (int i = 0; i < wanted.size(); i++) {
                    statement.setString(i + 1, wanted.get(i));
                }
                try (var row = statement.executeQuery()) {
                    row.next();
                    var found = new ArrayList<String>();
                    for (int i = 0; i < wanted.size(); i++) {
                        found.add(row.getString(2 * i + 1));
                    }
                    return found;
                }
            }
        }

        private void giveBack() throws SQLException {
            if (returned) {
                return;
            }
            returned = true;
            try (connection) {
                try {
                    restore();
                } catch (SQLException e) {
                    connection.abort(Runnable::run); // the application must never get our settings
                    throw e;
                }
            }
        }

        private void restore() throws SQLException {
            if (!connection.getAutoCommit()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
            if (session) {
                try (var statement = connection.createStatement()) {
                    statement.execute(END_SESSION);
                }
            }
            swap(earlier);
            connection.setAutoCommit(autoCommit);
            connection.setNetworkTimeout(Runnable::run, networkTimeout);
        }
    }

    /** The application closes its {@code DataSource}. */
    @Override
    public void close() {}
}
