package dev.kaptan.api.engine.admission.podsecurity;

import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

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
        var errors = new FieldErrors();
        LevelVersion enforce =
                mode("enforce", labels, defaults.enforce(), PodSecurityLevel.RESTRICTED, errors);
        boolean wrongLevel = errors.causes().stream().anyMatch(PodSecurityLabels::isEnforceLevel);
        LevelVersion audit =
                mode("audit", labels, defaults.audit(), PodSecurityLevel.PRIVILEGED, errors);
        LevelVersion warn =
                mode("warn", labels, defaults.warn(), PodSecurityLevel.PRIVILEGED, errors);
        boolean warnsAsEnforced =
                labels.has(PREFIX + "enforce")
                        && !wrongLevel
                        && !labels.has(PREFIX + "warn")
                        && enforce.level().compareTo(warn.level()) > 0;
        if (warnsAsEnforced) {
            warn = labels.has(PREFIX + "warn-version") ? warn.with(enforce.level()) : enforce;
        }
        return new PodSecurityLabels(new NamespacePolicy(enforce, audit, warn), errors.causes());
    }

    private static boolean isEnforceLevel(Cause cause) {
        return cause.field().endsWith("/enforce]");
    }

    private static LevelVersion mode(
            String mode,
            JsonNode labels,
            LevelVersion defaultLevel,
            PodSecurityLevel fallback,
            FieldErrors errors) {
        LevelVersion found = defaultLevel;
        JsonNode level = labels.path(PREFIX + mode);
        if (level.isString()) {
            PodSecurityLevel known = level(level.asString());
            if (known == null) {
                errors.invalid(
                        path(mode),
                        level.asString(),
                        "must be one of privileged, baseline, restricted");
            }
            found = found.with(known == null ? fallback : known);
        }
        JsonNode version = labels.path(PREFIX + mode + "-version");
        if (version.isString()) {
            boolean known = LevelVersion.isVersion(version.asString());
            if (!known) {
                errors.invalid(
                        path(mode + "-version"),
                        version.asString(),
                        "must be \"latest\" or \"v1.x\"");
            }
            found = found.with(known ? version.asString() : LevelVersion.LATEST);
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

    private static String path(String label) {
        return "metadata.labels[" + PREFIX + label + "]";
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
