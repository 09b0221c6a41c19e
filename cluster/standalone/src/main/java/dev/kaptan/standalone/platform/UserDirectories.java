package dev.kaptan.standalone.platform;

import java.nio.file.Path;

/**
 * The user's directories, by the <a
 * href="https://specifications.freedesktop.org/basedir/latest/">XDG Base Directory
 * Specification</a>.
 */
public final class UserDirectories {

    private UserDirectories() {}

    /** Returns {@code $HOME}, as kubectl does, or the account's home directory if it is unset. */
    public static Path home() {
        var home = System.getenv().getOrDefault("HOME", "");
        return Path.of(home.isEmpty() ? System.getProperty("user.home") : home);
    }

    public static Path data() {
        return of("XDG_DATA_HOME", ".local/share");
    }

    public static Path cache() {
        return of("XDG_CACHE_HOME", ".cache");
    }

    static Path config() {
        return of("XDG_CONFIG_HOME", ".config");
    }

    /**
     * Returns the path in an XDG environment variable, or the fallback if it is unset or relative.
     */
    private static Path of(String variable, String fallback) {
        var path = Path.of(System.getenv().getOrDefault(variable, ""));
        return path.isAbsolute() ? path : home().resolve(fallback);
    }
}
