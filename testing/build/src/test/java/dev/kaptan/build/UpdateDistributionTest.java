package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Tests the commit that {@code tools/update-distribution} records for {@code kaptan version}. */
@EnabledOnOs(OS.LINUX)
class UpdateDistributionTest {
    private static final String COMMIT =
            "git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m a";

    private Checkout checkout;

    @BeforeEach
    void create(@TempDir Path directory) throws Exception {
        checkout = new Checkout(directory);
        checkout.run("echo source >source && git init -q && git add source && " + COMMIT);
    }

    /** Runs the last step of a build in that directory, and returns its file of the commit. */
    private Path build(String sources, String environment) throws Exception {
        checkout.run(
                """
                mkdir -p %1$s/cli/target/staged/lib
                echo classes >%1$s/cli/target/cli.jar
                %2$s "$REAL/tools/update-distribution" %1$s/cli/target cli.jar now
                """
                        .formatted(sources, environment));
        return checkout.root().resolve(sources + "/cli/target/kaptan/commit");
    }

    @Test
    void aNewCommitIsRecordedWithoutOutdatingTheStartupCaches() throws Exception {
        build(".", "");
        var libraries = "stat -c '%n %i %y' cli/target/kaptan/lib cli/target/kaptan/lib/*";
        var before = checkout.run(libraries);
        checkout.run(COMMIT + " && git tag v1");

        assertThat(build(".", "")).hasContent(checkout.run("git rev-parse --short=12 HEAD"));
        assertThat(checkout.run(libraries)).isEqualTo(before);
    }

    @Test
    void changedSourcesAreMarked() throws Exception {
        checkout.write("source", "changed");

        assertThat(build(".", "")).content().matches("[0-9a-f]{12}-dirty\n");
    }

    @Test
    void unpackedSourcesTakeNoCommitFromARepositoryAroundThem() throws Exception {
        assertThat(build("unpacked", "KAPTAN_COMMIT=given")).hasContent("given");
        assertThat(build("unpacked", "")).doesNotExist();
    }
}
