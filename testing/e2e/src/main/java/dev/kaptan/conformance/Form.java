package dev.kaptan.conformance;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A way to run Kaptan. All pass the same tests, except for their {@link ExpectedGaps}. */
public enum Form {
    DOCKER("root on Docker", null),
    CONTAINERD("root on containerd", null),
    USER("an ordinary user", null),
    CONTAINER("a cluster in a container", "host.kaptan.internal"),
    COMPOSE("Compose", "host.kaptan.internal");

    private final String title;
    private final @Nullable String hostName;

    Form(String title, @Nullable String hostName) {
        this.title = title;
        this.hostName = hostName;
    }

    String title() {
        return title;
    }

    /** Returns the name by which the API server reaches the tests, if their address does not do. */
    @Nullable String hostName() {
        return hostName;
    }

    /**
     * Returns the command that runs the suite on a cluster of this form, with this JVM's class
     * path.
     *
     * @param options more of those of {@code testing/e2e/run}
     */
    public List<String> command(Path kubeconfig, String... options) {
        var command =
                Stream.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Xmx512m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "--form=" + this,
                        "--kubeconfig=" + kubeconfig,
                        "--at-a-time=6");
        return Stream.concat(command, Stream.of(options)).toList();
    }
}
