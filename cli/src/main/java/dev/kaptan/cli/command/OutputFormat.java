package dev.kaptan.cli.command;

import dev.kaptan.client.json.ModelSerialization;

import java.util.Locale;

/** The values of {@code --output}. */
enum OutputFormat {
    TABLE,
    JSON;

    String render(Object report, String table) {
        return this == TABLE ? table : ModelSerialization.SHARED.asJson(report);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
