package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tests what {@code tools/verify-changes} leaves out, in a project where c uses b, and b uses a.
 */
class VerifyChangesTest {

    private @TempDir Path tree;

    @BeforeEach
    void commitAProject() throws Exception {
        write(".gitignore", "target/");
        write(
                "tools/verify-changes",
                Files.readString(SourceTree.ROOT.resolve("tools/verify-changes")));
        write("pom.xml", "<module>a</module>\n<module>b</module>\n<module>c</module>\n");
        var used = "other";
        for (var module : List.of("a", "b", "c")) {
            write(
                    module + "/pom.xml",
                    "<artifactId>kaptan%s</artifactId>\n"
                            .repeat(3)
                            .formatted("", "-" + module, "-" + used));
            for (var test : List.of("Fast", "Slow")) {
                write("%1$s/src/test/java/%1$s/%2$s.java".formatted(module, test), "");
                write(
                        "%s/target/surefire-reports/%s.txt".formatted(module, test),
                        "Tests run: 1, Time elapsed: %s s -- in %s.%s\n"
                                .formatted(test.equals("Slow") ? "10.5" : "2.9", module, test));
            }
            used = module;
        }
        run(
                "git init -q && git add -A && git -c user.name=a -c user.email=a@example.org commit"
                        + " -qm a");
    }

    @ParameterizedTest
    @CsvSource({
        "a/src/New.java, b/Slow c/Slow",
        "b/src/New.java, a/Fast a/Slow c/Slow",
        "README.md, a/Fast a/Slow b/Fast b/Slow c/Fast c/Slow",
        ".mvn/maven.config, ''"
    })
    void aChangeRunsItsModuleAndTheFastTestsOfTheDependents(String file, String leftOut)
            throws Exception {
        write(file, "changed");

        run("bash tools/verify-changes --dry-run HEAD");

        var excluded =
                Files.readAllLines(tree.resolve("target/verify-changes.excludes")).stream()
                        .skip(1)
                        .map(line -> line.replace(".java", ""))
                        .sorted();
        assertThat(String.join(" ", excluded.toList())).isEqualTo(leftOut);
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(tree.resolve(name).getParent());
        Files.writeString(tree.resolve(name), text);
    }

    private void run(String script) throws IOException, InterruptedException {
        var process =
                new ProcessBuilder("sh", "-c", script)
                        .directory(tree.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isZero();
    }
}
