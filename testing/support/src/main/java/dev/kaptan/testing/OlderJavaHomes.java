package dev.kaptan.testing;

import java.nio.file.Path;

/** Locates the older JDKs that {@code tools/install-test-tools} installs. */
public final class OlderJavaHomes {

    private OlderJavaHomes() {}

    /** Returns the home of a major version, such as {@code 17}. It may not exist. */
    public static Path of(String version) {
        var directory =
                System.getenv().getOrDefault("KAPTAN_TEST_JAVA", "/usr/local/lib/kaptan-test/java");
        return Path.of(directory, version);
    }
}
