package dev.kaptan.junit;

import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.stream.Collectors;

/**
 * Shows the head of a failure's report in Gradle's console. Gradle prints no suppressed exception,
 * and by default nothing of {@code System.err}, but it passes on the process's own standard error.
 */
final class GradleConsole {

    private static final int FAILURE_LINES = 10;
    private static final int REPORT_LINES = 20;

    private static final PrintStream CONSOLE =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true);

    private GradleConsole() {}

    static void report(TestIdentifier test, Throwable failure) {
        for (var suppressed : failure.getSuppressed()) {
            if (suppressed instanceof ClusterDiagnostics
                    && test.getSource().orElse(null) instanceof MethodSource source) {
                var name =
                        ClusterDiagnostics.nameOf(
                                source.getClassName(), source.getMethodName(), test.getUniqueId());
                var report = String.valueOf(suppressed.getMessage());
                CONSOLE.print(
                        "\n%s failed: %s\n%s\nThe whole report: %s\n"
                                .formatted(
                                        name,
                                        head(failure.toString(), FAILURE_LINES),
                                        head(report, REPORT_LINES),
                                        ClusterDiagnostics.write(
                                                name, ".txt", failure + "\n" + report + "\n")));
            }
        }
    }

    private static String head(String text, int lines) {
        var head = text.lines().limit(lines).collect(Collectors.joining("\n"));
        return text.lines().count() > lines ? head + "\n..." : head;
    }
}
