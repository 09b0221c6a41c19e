package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Tests what {@code tools/verify-changes} leaves out, in a project where c uses b, and b uses a.
 */
class VerifyChangesTest {

    private @TempDir Path tree;
    private Checkout checkout;

    @BeforeEach
    void commitAProject() throws Exception {
        checkout = new Checkout(tree);
        checkout.write(".gitignore", "target/");
        checkout.write(
                "tools/verify-changes",
                Files.readString(SourceTree.ROOT.resolve("tools/verify-changes")));
        checkout.write("pom.xml", "<module>a</module>\n<module>b</module>\n<module>c</module>\n");
        var used = "other";
        for (var module : List.of("a", "b", "c")) {
            checkout.write(
                    module + "/pom.xml",
                    "<artifactId>kaptan%s</artifactId>\n"
                            .repeat(3)
                            .formatted("", "-" + module, "-" + used));
            for (var test : List.of("Fast", "Slow")) {
                checkout.write("%1$s/src/test/java/%1$s/%2$s.java".formatted(module, test), "");
                checkout.write(
                        "%s/target/surefire-reports/%s.txt".formatted(module, test),
                        "Tests run: 1, Time elapsed: %s s -- in %s.%s\n"
                                .formatted(test.equals("Slow") ? "10.5" : "2.9", module, test));
            }
            used = module;
        }
        checkout.run(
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
        checkout.write(file, "changed");

        checkout.run("bash tools/verify-changes --dry-run HEAD");

        var excluded =
                Files.readAllLines(tree.resolve("target/verify-changes.excludes")).stream()
                        .skip(1)
                        .map(line -> line.replace(".java", ""))
                        .sorted();
        assertThat(String.join(" ", excluded.toList())).isEqualTo(leftOut);
    }
}
