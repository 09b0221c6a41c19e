package dev.kaptan.state.postgres;

import com.zaxxer.hikari.HikariDataSource;

import dev.kaptan.testing.LocalPostgres;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** The two ways in which an instance gets its connections. */
enum ConnectionSource {
    STATE_SERVICE,
    STARTER;

    /** Starts instances, and closes them with their pools. */
    static final class Instances implements AutoCloseable {
        private final Deque<Runnable> closers = new ArrayDeque<>();

        TestStoreInstance start(ConnectionSource source, String url, String name)
                throws IOException {
            return start(source, url, LocalPostgres.USER, name);
        }

        TestStoreInstance start(ConnectionSource source, String url, String user, String name)
                throws IOException {
            // The schema's name is a keyword.
            var settings =
                    new PostgresSettings(
                            url,
                            user,
                            "",
                            "order",
                            name,
                            "",
                            Duration.ofSeconds(20),
                            Duration.ofMillis(500));
            var instance =
                    TestStoreInstance.start(
                            new PostgresEngine(
                                    settings, source == STARTER ? pool(url, user) : null),
                            new TestStoreInstance.RecordingListener());
            closers.push(instance::close);
            return instance;
        }

        /** An application behind PgBouncer turns prepared statements off itself. */
        private HikariDataSource pool(String url, String user) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(url + "?prepareThreshold=0");
            pool.setUsername(user);
            pool.setMaximumPoolSize(4);
            closers.push(pool::close);
            return pool;
        }

        @Override
        public void close() {
            while (!closers.isEmpty()) {
                closers.pop().run();
            }
        }
    }
}
