package dev.kaptan.state.postgres;

import dev.kaptan.state.InvalidSettingException;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.time.Duration;

/**
 * The database settings of the {@code postgresql} engine; ignored by other engines.
 *
 * @param url {@code jdbc:postgresql://host:port/database}, with driver options such as {@code
 *     sslmode}
 * @param username the database user
 * @param password the password of that user
 * @param schema the schema for the tables, one per cluster
 * @param pollInterval how often an instance sends a heartbeat and polls for entries that it was not
 *     notified of
 */
@ConfigurationProperties("kaptan.state.postgresql")
record PostgresProperties(
        @Nullable String url,
        @DefaultValue("kaptan") String username,
        @DefaultValue("") String password,
        @DefaultValue("kaptan_state") String schema,
        @DefaultValue("1s") Duration pollInterval) {

    static final String SCHEMA = "[a-z_][a-z0-9_]{0,47}";

    private static final String PREFIX = "jdbc:postgresql:";
    private static final String ADVICE =
            "use a URL such as jdbc:postgresql://127.0.0.1:5432/kaptan";

    public PostgresProperties {
        if (url != null && !url.startsWith(PREFIX)) {
            throw invalid("url", "'" + url + "' does not begin with " + PREFIX + "; " + ADVICE);
        }
        if (!schema.matches(SCHEMA)) {
            throw invalid(
                    "schema",
                    "'"
                            + schema
                            + "' is not a valid name; use at most 48 lowercase letters, digits and"
                            + " '_'");
        }
        if (!pollInterval.isPositive() || pollInterval.compareTo(Duration.ofSeconds(10)) > 0) {
            throw invalid(
                    "poll-interval",
                    pollInterval + " is not within 10 seconds; use a duration such as 1s");
        }
    }

    /** Returns the settings without the password, so that it is never logged. */
    @Override
    public String toString() {
        return "PostgresProperties[url=%s, username=%s, schema=%s, pollInterval=%s]"
                .formatted(url, username, schema, pollInterval);
    }

    /** Returns the URL, which is required when this engine is selected. */
    String requiredUrl() {
        if (url == null) {
            throw invalid("url", "is missing; " + ADVICE);
        }
        return url;
    }

    private static InvalidSettingException invalid(String property, String advice) {
        return new InvalidSettingException("postgresql." + property, advice);
    }
}
