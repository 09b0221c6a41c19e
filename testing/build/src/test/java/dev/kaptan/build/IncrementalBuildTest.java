package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs the real build on a copy of this checkout. {@code .ci/run} also checks that its second build
 * compiles no module.
 */
@Tag("nightly")
class IncrementalBuildTest {

    /** With both modules that generate code. */
    private static final String BUILD =
            "tools/maven -B -Dmaven.test.skip -pl libraries/client,libraries/cel -am package";

    private Checkout checkout;

    @BeforeEach
    void copy(@TempDir Path directory) throws Exception {
        checkout = new Checkout(Files.createDirectory(directory.resolve("my checkout")));
        checkout.run(
                "tar -C \"$REAL\" -c --exclude=target --exclude=.git --exclude='.kaptan*' . | tar"
                        + " -x");
    }

    @Test
    void aSecondBuildCompilesNothing() throws Exception {
        assertThat(checkout.run(BUILD)).contains("Compiling");
        assertThat(checkout.root().resolve("target/javac.log")).isEmptyFile();
        assertThat(checkout.run(BUILD)).doesNotContain("Compiling");
        assertThat(checkout.run(BUILD + " -Danalysis.skip")).doesNotContain("Compiling");
    }

    /** The documented installation, up to the phase that would write to the local repository. */
    @Test
    void anInstallationHasSourcesAndJavadocAndTheLaunchersBuildHasNone() throws Exception {
        var build = "mvn -B -pl libraries/faults -am -Dmaven.test.skip ";
        assertThat(checkout.run(build + "-q package; ls libraries/faults/target"))
                .doesNotContain("-sources.jar", "-javadoc.jar");

        checkout.run(build + "verify");

        assertThat(
                        checkout.run(
                                "for jar in libraries/faults/target/*-{sources,javadoc}.jar; do"
                                        + " unzip -l $jar; done"))
                .contains("dev/kaptan/fault/Fault.java", "dev/kaptan/fault/Fault.html");
    }

    @Test
    void aNullErrorIsFoundAfterABuildWithoutAnalysis() throws Exception {
        var verify = "mvn -B -pl libraries/faults compile";
        checkout.run(verify);
        checkout.write(
                "libraries/faults/src/main/java/dev/kaptan/fault/Seeded.java",
                "package dev.kaptan.fault; class Seeded { String name() { return null; } }");
        checkout.run("tools/build libraries/faults");

        for (int i = 0; i < 2; i++) {
            assertThat(checkout.run("! " + verify)).containsPattern("Seeded.java.*NullAway");
        }
    }

    @Test
    void aJarThatAnInterruptedBuildHasCutIsBuiltAgain() throws Exception {
        checkout.run(
                """
                tools/build libraries/faults
                cd libraries/faults/target
                cp *.jar whole
                truncate -s 1000 *.jar
                rm built
                ../../../tools/build libraries/faults
                cmp whole *.jar
                """);
    }
}
