package dev.kaptan.build;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Runs {@code testing/benchmarks/publish} with a script in place of the benchmarks. */
@EnabledOnOs(OS.LINUX)
class PublishBenchmarksTest {

    private static final String PAGE = "docs/reference/performance.md";

    private Checkout checkout;

    @BeforeEach
    void create(@TempDir Path directory) throws Exception {
        checkout = new Checkout(directory);
        checkout.run(
                """
                mkdir -p testing/benchmarks docs/reference
                cp "$REAL/testing/benchmarks/publish" testing/benchmarks/
                cat >testing/benchmarks/run <<'END'
                echo "$*" >>testing/benchmarks/target/calls
                [ "$1" != "${FAILING:-}" ] || exit 1
                printf '%s\\n' command '' '| What | Target | Ratio |' '| --- | --- | --- |' "| $1 | met | 0.5 [0.4..0.6] |" '| other | met | 2 |' '' '| Growth | Kaptan |' '| tenfold | 9 |' '' '2 cores, load average 1'
                END
                chmod +x testing/benchmarks/run
                printf '%s\\n' '<!-- host -->' old '<!-- end -->' '`testing/benchmarks/run a --etcd=$ETCD`' old '<!-- end -->' text '`testing/benchmarks/run b`' '<!-- end -->' >docs/reference/performance.md
                printf '%s\\n' '<!-- medians: b # a|b -->' old '<!-- end -->' >README.md
                echo target >.gitignore
                git init -q && git add . && git -c user.name=a -c user.email=a@example.com commit -qm a
                """);
    }

    @Test
    void writesBothPagesFromOneRunOfEachBenchmark() throws Exception {
        checkout.run("ETCD=/etcd testing/benchmarks/publish");

        assertThat(checkout.root().resolve("testing/benchmarks/target/calls"))
                .hasContent("a --etcd=/etcd\nb");
        assertThat(checkout.root().resolve(PAGE))
                .content()
                .containsSubsequence(
                        checkout.run("git rev-parse --short=9 HEAD").strip(),
                        "with 2 cores.",
                        "`testing/benchmarks/run a --etcd=$ETCD`",
                        "| a | 0.5 [0.4..0.6] |",
                        "text",
                        "| b | 0.5 [0.4..0.6] |",
                        "| other | 2 |")
                .doesNotContain("old", "Target", "tenfold");
        assertThat(checkout.root().resolve("README.md"))
                .hasContent(
                        "<!-- medians: b # a|b -->\n"
                                + "| What | Ratio |\n"
                                + "| --- | --- |\n"
                                + "| b | 0.5 |\n"
                                + "<!-- end -->");
    }

    @Test
    void changesNoPageAfterAFailureAndThenRepeatsOnlyThatBenchmark() throws Exception {
        checkout.run(
                "if FAILING=a ETCD=e testing/benchmarks/publish; then exit 1; fi; git diff"
                        + " --exit-code");
        checkout.run("ETCD=e testing/benchmarks/publish");

        assertThat(checkout.root().resolve("testing/benchmarks/target/calls"))
                .hasContent("a --etcd=e\nb\na --etcd=e");
    }

    @Test
    void refusesChangedSources() throws Exception {
        assertThat(checkout.run("touch New.java; testing/benchmarks/publish || true"))
                .contains("commit your changes");
    }
}
