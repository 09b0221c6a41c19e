package dev.kaptan.build.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.build.Checkout;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Qualifies a checkout of three classes, of which C reads a document. A script stands in for Maven.
 */
class QualificationTest {

    /** {@code target/CLASS} has a command for each attempt, which prints the test's result. */
    private static final String MAVEN =
            """
            #!/usr/bin/env bash
            sleep 0.02 # the clock of files is coarse
            mkdir -p m/target/surefire-reports
            for name in $(sed -n 's,^p/\\(.\\).*,\\1,p' target/qualify/surefire.includes); do
                printf $name >>target/runs
                touch target/$name
                { read -r step; cat >target/rest; } <target/$name
                mv target/rest target/$name
                eval "$step" >target/result
                echo "<s><testcase name='t'>$(cat target/result)</testcase></s>" >m/target/surefire-reports/TEST-p.${name}Test.xml
            done
            """;

    private static final String FAIL = "echo '<failure/>'\n";

    @TempDir private Path directory;
    private Checkout checkout;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void createACheckout() throws Exception {
        checkout = new Checkout(directory.resolve("first"));
        checkout.write(".gitignore", "target/");
        checkout.write("pom.xml", "<module>m</module>");
        checkout.write("testing/shards.txt", "verify/* **");
        checkout.write("tools/maven", MAVEN);
        for (var name : List.of("A", "B", "C")) {
            checkout.write(
                    "m/src/test/java/p/" + name + "Test.java",
                    "package p; class %sTest { @Test void t() { read(\"%s\"); } }"
                            .formatted(name, name.equals("C") ? "README.md" : ""));
        }
        checkout.run("git init -q && chmod +x tools/maven");
    }

    /** Returns the exit code and the classes that have run. Selects only their shards. */
    private String qualify(String... arguments) throws Exception {
        var all = new ArrayList<>(List.of(arguments));
        if (all.stream().allMatch(argument -> argument.startsWith("-"))) {
            all.add("verify/*");
        }
        return run(all);
    }

    private String run(List<String> arguments) throws Exception {
        var runs = checkout.write("target/runs", "");
        output.reset();
        int code = new Qualification(checkout.root(), arguments, new PrintStream(output)).run();
        return code + ":" + Files.readString(runs);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aClusterThatATestLeavesIsReset() throws Exception {
        checkout.write("cli/target/kaptan/bin/kaptan", "#!/bin/sh\necho \"$@\" >\"$0.called\"\n");
        checkout.run("chmod +x cli/target/kaptan/bin/kaptan");
        checkout.write(
                "target/B",
                "setsid sh -c 'touch target/up; sleep 60; :' --data-dir /left >/dev/null & until"
                        + " [ -e target/up ]; do sleep 0.1; done; kill $$\n");

        assertThatThrownBy(this::qualify).isInstanceOf(InterruptedException.class);

        assertThat(checkout.root().resolve("cli/target/kaptan/bin/kaptan.called"))
                .hasContent("reset --force --data-dir /left");
    }

    @Test
    void aStoppedRunIsResumedElsewhereFromItsRecord() throws Exception {
        checkout.write("target/B", "kill $$\n");
        assertThatThrownBy(this::qualify).isInstanceOf(InterruptedException.class);
        checkout.run(
                """
                printf 'verify/BTest\\tcut' >>target/qualification.tsv
                cp -R . ../second && cd ../second && rm -r target/* m/target
                cp ../first/target/qualification.tsv target
                """);
        checkout = new Checkout(directory.resolve("second"));

        assertThat(qualify("--list")).isEqualTo("3:");
        assertThat(qualify()).isEqualTo("0:BC");
        assertThat(qualify()).isEqualTo("0:");
    }

    @Test
    void aChangeOfProseRepeatsOnlyTheTestsThatReadIt() throws Exception {
        assertThat(qualify()).isEqualTo("0:ABC");
        checkout.write("README.md", "changed");
        assertThat(qualify()).isEqualTo("0:C");
        checkout.write("m/src/main/New.java", "");
        assertThat(qualify()).isEqualTo("0:ABC");
    }

    @Test
    void aRetryRunsOnlyTheFailedClassAndIsRecordedAsFlaky() throws Exception {
        checkout.write("testing/shards.txt", "verify/all **");
        checkout.write("target/B", FAIL);
        assertThat(qualify()).isEqualTo("0:ABBC");
        assertThat(output.toString()).containsPattern("verify/all +FLAKY: BTest.t");
    }

    @ParameterizedTest
    @ValueSource(strings = {FAIL, "exit 0\n", "exit 1\n"})
    void aShardThatFailsTwiceFailsTheRunAndStaysFlaky(String step) throws Exception {
        checkout.write("target/A", step.repeat(2));
        assertThat(qualify()).isEqualTo("1:AABC");
        assertThat(qualify()).isEqualTo("0:A");
        assertThat(output.toString()).containsPattern("verify/ATest +FLAKY");
    }

    @ParameterizedTest
    @ValueSource(strings = {"needs etcd", "runs on cgroup v2 only", "is not here"})
    void aSkippedTestDoesNotQualifyWhateverItsReason(String reason) throws Exception {
        checkout.write("target/A", "echo '<skipped message=\"" + reason + "\"/>'\n");

        assertThat(qualify()).isEqualTo("3:ABC");
        assertThat(output.toString()).containsPattern("verify/ATest +INCOMPLETE");
        assertThat(qualify()).isEqualTo("0:A");
    }

    @Test
    void aShardThatRunsNoTestHasNotPassed() throws Exception {
        checkout.write(
                "target/A", "echo '<s/>' >m/target/surefire-reports/TEST-p.ATest.xml; exit 0\n");

        assertThat(qualify("verify/ATest")).isEqualTo("3:A");
        assertThat(output.toString()).containsPattern("verify/ATest +INCOMPLETE");
    }

    @Test
    void aChangeDuringARunGivesNoResult() throws Exception {
        checkout.write("target/A", "touch New.java\n");
        assertThatThrownBy(this::qualify).hasMessageContaining("the sources have changed");
        assertThat(checkout.root().resolve(ShardRecord.DEFAULT_FILE)).isEmptyFile();
    }

    @Test
    void aTimeLimitAdmitsOnlyShardsThatAreKnownToFit() throws Exception {
        assertThat(qualify("--minutes=5")).isEqualTo("3:");
        assertThat(qualify("verify/[AC]*")).isEqualTo("0:AC");
        checkout.write("New.java", "");

        assertThat(qualify("--minutes=5")).isEqualTo("3:AC");
    }

    @Test
    void theRotationRunsAShardWithOrWithoutARecord() throws Exception {
        assertThat(qualify("--rotate=1", "verify/[AC]*")).isEqualTo("0:C");
        assertThat(qualify("--rotate=2", "verify/[AC]*")).isEqualTo("0:A");
        assertThat(qualify("--rotate=3", "verify/[AC]*")).isEqualTo("0:C");
    }

    @Test
    void aReleaseAlsoNeedsTheConformanceSuiteOnTheSameCode() throws Exception {
        var report = ConformanceRunsTest.report(directory, "passed", "passed");
        assertThat(run(List.of())).isEqualTo("3:ABC");
        assertThat(output.toString()).containsPattern("upstream/conformance +not run");

        assertThat(run(List.of("--conformance=" + report))).isEqualTo("0:");
        checkout.run("git add . && git -c user.name=a -c user.email=a@b commit -qm record");
        assertThat(run(List.of("--list"))).isEqualTo("0:");
        checkout.write("README.md", "changed");
        assertThat(run(List.of())).isEqualTo("0:C");

        checkout.write("pom.xml", "<version>2</version><module>m</module>");
        assertThat(run(List.of())).isEqualTo("3:ABC");
    }

    @Test
    void mistakesAreRefused() throws Exception {
        assertThatThrownBy(() -> qualify("verfy/*")).hasMessageContaining("no shard matches");
        assertThatThrownBy(() -> qualify("--minutes=x")).hasMessageContaining("invalid option");
        assertThatThrownBy(() -> qualify("--conformance=a", "--conformance=b"))
                .hasMessageContaining("given twice");
        checkout.write("testing/shards.txt", "verify/all m/[AB]Test");
        assertThatThrownBy(this::qualify).hasMessageContaining("add the verify tests of p.CTest");
    }
}
