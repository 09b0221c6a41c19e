package dev.kaptan.api.engine.admission.podsecurity;

import java.util.regex.Pattern;

/**
 * A Pod Security level as defined by a Kubernetes release, for example {@code baseline:v1.30}.
 *
 * @param version {@code latest}, or {@code v1.} followed by a minor version
 */
public record LevelVersion(PodSecurityLevel level, String version) {

    static final String LATEST = "latest";

    private static final Pattern RELEASE = Pattern.compile("v1\\.(0|[1-9][0-9]{0,8})");

    /** Rejects a malformed version with an IllegalArgumentException. */
    public LevelVersion {
        if (!isVersion(version)) {
            throw new IllegalArgumentException("must be \"latest\" or \"v1.x\", not " + version);
        }
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is malformed; the message shows the valid form
     */
    public static LevelVersion parse(String text) {
        String[] parts = text.split(":", 2);
        for (PodSecurityLevel level : PodSecurityLevel.values()) {
            if (level.toString().equals(parts[0]) && parts.length == 2 && isVersion(parts[1])) {
                return new LevelVersion(level, parts[1]);
            }
        }
        throw new IllegalArgumentException(
                "'%s' is not a valid level: write privileged, baseline or restricted with a version, for example baseline:latest or baseline:v1.30"
                        .formatted(text));
    }

    public static LevelVersion latest(PodSecurityLevel level) {
        return new LevelVersion(level, LATEST);
    }

    static boolean isVersion(String text) {
        return text.equals(LATEST) || RELEASE.matcher(text).matches();
    }

    private static final int NEWEST = Integer.MAX_VALUE - 1;

    /** Returns the minor version. For {@code latest}, it exceeds that of any release. */
    int minor() {
        return version.equals(LATEST)
                ? NEWEST
                : Integer.parseInt(version.substring("v1.".length()));
    }

    boolean privileged() {
        return level == PodSecurityLevel.PRIVILEGED;
    }

    LevelVersion with(PodSecurityLevel other) {
        return new LevelVersion(other, version);
    }

    LevelVersion with(String otherVersion) {
        return new LevelVersion(level, otherVersion);
    }

    @Override
    public String toString() {
        return level + ":" + version;
    }
}
