package dev.kaptan.cli.command;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import java.util.Locale;

/** The values of {@code --output}. */
enum OutputFormat {
    TABLE,
    JSON;

    String render(Object report, String table) {
        return this == TABLE ? table : new KubernetesSerialization().asJson(report);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
