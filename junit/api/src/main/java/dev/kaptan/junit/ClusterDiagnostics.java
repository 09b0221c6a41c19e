package dev.kaptan.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A suppressed exception that adds the cluster's state and timeline to a test failure. */
final class ClusterDiagnostics extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final String DIRECTORY = "kaptan.reports.directory";
    private static final int MAX_ENTRIES = 40;
    private static final int MAX_FILE_NAME_LENGTH = 200;

    ClusterDiagnostics(String text) {
        super(text, null, false, false);
    }

    /** Describes a namespace, and writes the timeline from a position on as an HTML file. */
    static ClusterDiagnostics of(Kaptan cluster, String namespace, long from, String test) {
        var report =
                "namespace %s after %s:\n%s".formatted(namespace, test, cluster.report(namespace));
        if (cluster.container != null) {
            return new ClusterDiagnostics(report); // only a cluster in this JVM records its writes
        }
        return new ClusterDiagnostics(
                "%s\ntimeline (%s):\n%s"
                        .formatted(
                                report,
                                write(test, ".html", cluster.backend.timelineHtml(from, test)),
                                cluster.backend.timelineText(from, MAX_ENTRIES)));
    }

    /**
     * Returns a name such as {@code WebTest.scales}, with the number of a repeated or dynamic test.
     */
    static String nameOf(String className, String method, String uniqueId) {
        var numbers =
                Pattern.compile(":#(\\d+)]")
                        .matcher(uniqueId)
                        .results()
                        .map(each -> "." + each.group(1));
        return className.replaceAll(".*\\.", "").replace('$', '.')
                + "."
                + method
                + numbers.collect(Collectors.joining());
    }

    /** Writes a file of a test, and returns its URI or why it cannot be written. */
    static String write(String test, String extension, String content) {
        var name = test.replaceAll("[^\\w.-]+", "-");
        var file =
                directory()
                        .resolve(
                                name.substring(Math.max(0, name.length() - MAX_FILE_NAME_LENGTH))
                                        + extension);
        try {
            Files.createDirectories(directory());
            return Files.writeString(file, content).toUri().toString();
        } catch (IOException e) {
            return "cannot write " + file + "; set the system property " + DIRECTORY;
        }
    }

    private static Path directory() {
        return Path.of(System.getProperty(DIRECTORY, isGradle() ? "build/kaptan" : "target/kaptan"))
                .toAbsolutePath();
    }

    static boolean isGradle() {
        return System.getProperty("org.gradle.test.worker") != null;
    }
}
