package dev.kaptan.helpers.selector;

import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;

/** A Node taint, which repels Pods that do not tolerate it. */
public record Taint(String key, String value, String effect) {

    public static final String NO_SCHEDULE = "NoSchedule";
    public static final String PREFER_NO_SCHEDULE = "PreferNoSchedule";
    public static final String NO_EXECUTE = "NoExecute";

    /** Creates a taint from API fields, any of which may be absent. */
    public static Taint of(@Nullable String key, @Nullable String value, @Nullable String effect) {
        return new Taint(
                requireNonNullElse(key, ""),
                requireNonNullElse(value, ""),
                requireNonNullElse(effect, ""));
    }

    public boolean preventsScheduling() {
        return effect.equals(NO_SCHEDULE) || effect.equals(NO_EXECUTE);
    }
}
