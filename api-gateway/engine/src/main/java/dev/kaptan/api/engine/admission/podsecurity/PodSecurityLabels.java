package dev.kaptan.api.engine.admission.podsecurity;

import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The parsed {@code pod-security.kubernetes.io/*} labels of a Namespace. An invalid level counts as
 * restricted for {@code enforce}, and as privileged for {@code audit} and {@code warn}.
 *
 * @param errors the label validation errors
 */
record PodSecurityLabels(NamespacePolicy policy, List<Cause> errors) {

    private static final String PREFIX = "pod-security.kubernetes.io/";

    /** Parses a Namespace's labels. Absent labels count as empty. */
    static PodSecurityLabels read(JsonNode labels, NamespacePolicy defaults) {
        if (labels.isEmpty()) {
            return new PodSecurityLabels(defaults, List.of());
        }
        Field field = Field.of(labels, "metadata.labels");
        LevelVersion enforce =
                mode("enforce", field, defaults.enforce(), PodSecurityLevel.RESTRICTED);
        boolean wrongLevel = field.causes().stream().anyMatch(PodSecurityLabels::isEnforceLevel);
        LevelVersion audit = mode("audit", field, defaults.audit(), PodSecurityLevel.PRIVILEGED);
        LevelVersion warn = mode("warn", field, defaults.warn(), PodSecurityLevel.PRIVILEGED);
        boolean warnsAsEnforced =
                labels.has(PREFIX + "enforce")
                        && !wrongLevel
                        && !labels.has(PREFIX + "warn")
                        && enforce.level().compareTo(warn.level()) > 0;
        if (warnsAsEnforced) {
            warn = labels.has(PREFIX + "warn-version") ? warn.with(enforce.level()) : enforce;
        }
        return new PodSecurityLabels(new NamespacePolicy(enforce, audit, warn), field.causes());
    }

    private static boolean isEnforceLevel(Cause cause) {
        return cause.field().endsWith("/enforce]");
    }

    private static LevelVersion mode(
            String mode, Field labels, LevelVersion defaultLevel, PodSecurityLevel fallback) {
        LevelVersion found = defaultLevel;
        Field level = labels.key(PREFIX + mode);
        if (level.isSet()) {
            PodSecurityLevel known = level(level.text());
            level.invalidIf(known == null, "must be one of privileged, baseline, restricted");
            found = found.with(known == null ? fallback : known);
        }
        Field version = labels.key(PREFIX + mode + "-version");
        if (version.isSet()) {
            boolean known = LevelVersion.isVersion(version.text());
            version.invalidIf(!known, "must be \"latest\" or \"v1.x\"");
            found = found.with(known ? version.text() : LevelVersion.LATEST);
        }
        return found;
    }

    private static @Nullable PodSecurityLevel level(String text) {
        for (PodSecurityLevel level : PodSecurityLevel.values()) {
            if (level.toString().equals(text)) {
                return level;
            }
        }
        return null;
    }

    /** Joins the errors as upstream writes them to the audit log. */
    String errorText() {
        String all =
                errors.stream()
                        .map(cause -> cause.field() + ": " + cause.message())
                        .collect(Collectors.joining(", "));
        return errors.size() == 1 ? all : "[" + all + "]";
    }

    /**
     * Formats the modes that the labels make stricter than privileged, such as {@code
     * enforce=baseline:latest}.
     */
    String shown(JsonNode labels) {
        var parts = new ArrayList<String>();
        show("enforce", policy.enforce(), labels, parts);
        show("audit", policy.audit(), labels, parts);
        show("warn", policy.warn(), labels, parts);
        return String.join(", ", parts);
    }

    private static void show(String mode, LevelVersion value, JsonNode labels, List<String> parts) {
        boolean set = labels.has(PREFIX + mode) || labels.has(PREFIX + mode + "-version");
        if (set && !value.privileged()) {
            parts.add(mode + "=" + value);
        }
    }
}
