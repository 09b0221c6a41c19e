package dev.kaptan.state.postgres;

import java.time.Duration;

/**
 * The database connection and behavior settings of one instance.
 *
 * @param url {@code jdbc:postgresql://...}
 * @param schema holds all tables; created if it does not exist
 * @param name this instance's name, unique within the schema
 * @param address the {@code host:port} for clients, advertised to the other instances
 * @param requestTimeout how long a write or linearizable read may take
 * @param pollInterval how often the tables are polled without a notification; also the heartbeat
 *     interval
 */
public record PostgresSettings(
        String url,
        String username,
        String password,
        String schema,
        String name,
        String address,
        Duration requestTimeout,
        Duration pollInterval) {

    /** Returns the settings without the password, so that it is never logged. */
    @Override
    public String toString() {
        return "PostgresSettings[" + url + ", schema " + schema + ", name " + name + "]";
    }
}
