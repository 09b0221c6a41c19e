package dev.kaptan.standalone.run.status;

import dev.kaptan.client.json.ModelSerialization;

import java.util.Locale;

/** The values of {@code --output}. */
public enum OutputFormat {
    TABLE,
    JSON;

    public String render(Object report, String table) {
        return this == TABLE ? table : ModelSerialization.SHARED.asJson(report);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
