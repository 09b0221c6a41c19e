package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CisBenchmarkFinding.Result;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The findings of all security checks, sorted by check number. */
public record SecurityReport(List<CisBenchmarkFinding> findings) {

    public SecurityReport {
        findings = List.copyOf(findings);
    }

    public static SecurityReport of(CheckInput checkInput) {
        return new SecurityReport(checks().map(check -> check.run(checkInput)).toList());
    }

    static Stream<SecurityCheck> checks() {
        return Stream.of(FileChecks.all(), ServerChecks.all(), RbacChecks.all(), PodChecks.all())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(SecurityCheck::number, SecurityReport::compare));
    }

    /** Compares check numbers part by part, so that 1.1.9 comes before 1.1.10. */
    private static int compare(String one, String other) {
        return Arrays.compare(parts(one), parts(other));
    }

    private static int[] parts(String number) {
        return Stream.of(number.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }

    /** Returns whether no check failed; warnings are allowed. */
    public boolean passed() {
        return findings.stream().noneMatch(each -> each.result() == Result.FAIL);
    }
}
