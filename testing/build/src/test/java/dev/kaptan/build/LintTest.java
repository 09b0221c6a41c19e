package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.List;

/** Runs {@code tools/lint} on a checkout with seeded mistakes. */
@Tag("nightly")
class LintTest {

    /**
     * A file that passes with the first text in place of its {@code %s}, and fails with the second.
     */
    record Seed(String check, String file, String template, String right, String wrong) {}

    private static final List<Seed> SEEDS =
            List.of(
                    new Seed(
                            "ErrorProne",
                            "m/src/test/java/ATest.java",
                            "class ATest { void t() {"
                                    + " org.assertj.core.api.Assertions.assertThat(1)%s; } }",
                            ".isOne()",
                            ""),
                    new Seed(
                            "ShellCheck",
                            "tools/script",
                            "#!/usr/bin/env bash\nls %s\n",
                            "\"$1\"",
                            "$1"),
                    new Seed("Ruff", "script.py", "print(%s)\n", "1", "undefined"),
                    new Seed(
                            "actionlint",
                            ".github/workflows/a.yml",
                            "on: push\njobs: {a: {runs-on: ubuntu-24.04, steps: [%s: ls]}}\n",
                            "run",
                            "ran"),
                    new Seed(
                            "ESLint",
                            "m/src/test/check.js",
                            "%s;\n",
                            "console.log(1)",
                            "const unused = 1"),
                    new Seed(
                            "tsc",
                            "m/src/main/page.js",
                            "import './old.js';\nexport const n = Math.abs(%s);\n",
                            "1",
                            "'1'"));

    private static final String COMMIT =
            "git add . && git -c user.name=a -c user.email=a@b commit -qm files";

    @TempDir private Path directory;
    private Checkout checkout;
    private String base;

    static List<Seed> seeds() {
        return SEEDS;
    }

    @BeforeEach
    void createACheckout() throws Exception {
        checkout = new Checkout(directory.resolve("first"));
        checkout.write(".gitignore", "target/");
        checkout.write("m/src/main/old.js", "export const unchecked = Math.abs(misspelled);");
        checkout.run(
                "mkdir m/target && cp \"$REAL/testing/build/target/test-classes.arguments\""
                        + " m/target");
        base = checkout.run("git init -q && " + COMMIT + " && git rev-parse HEAD").strip();
    }

    private String lint() throws Exception {
        return checkout.run("\"$REAL/tools/lint\" " + base + " || echo exit $?");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMistakeInANewFileFailsItsCheck(Seed seed) throws Exception {
        checkout.write(seed.file(), seed.template().formatted(seed.right()));
        assertThat(lint()).contains(seed.check() + " on 1 files").doesNotContain("exit");

        checkout.write(seed.file(), seed.template().formatted(seed.wrong()));
        assertThat(lint()).contains(seed.file()).endsWith("failed: " + seed.check() + "\nexit 1\n");
    }

    @Test
    void aMovedFileIsOld() throws Exception {
        checkout.run("mv m/src/main/old.js moved.js");
        assertThat(lint()).contains("ESLint on 0 files").doesNotContain("exit");

        checkout.run(COMMIT);
        assertThat(lint()).contains("ESLint on 0 files").doesNotContain("exit");
    }

    @Test
    void aShallowCloneFetchesTheBaseOrSaysThatItIsMissing() throws Exception {
        checkout.write("script.py", "print(undefined)\n");
        checkout.run(COMMIT + " && git clone -q --depth=1 \"file://$PWD\" ../second");
        checkout = new Checkout(directory.resolve("second"));
        assertThat(lint()).contains("ESLint on 0 files").endsWith("failed: Ruff\nexit 1\n");

        base = "1".repeat(40);
        assertThat(lint()).contains("this clone lacks the commit", "exit 2\n");
    }
}
