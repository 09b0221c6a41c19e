package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CheckFinding.Result;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** All findings, by their numbers. */
public record SecurityReport(List<CheckFinding> findings) {

    public SecurityReport {
        findings = List.copyOf(findings);
    }

    public static SecurityReport of(CheckInput evidence) {
        return new SecurityReport(checks().map(check -> check.on(evidence)).toList());
    }

    static Stream<SecurityCheck> checks() {
        return Stream.of(FileChecks.all(), ServerChecks.all(), RbacChecks.all(), PodChecks.all())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(SecurityCheck::number, SecurityReport::compare));
    }

    /** By each part's value: 1.1.9 before 1.1.10. */
    private static int compare(String one, String other) {
        return Arrays.compare(parts(one), parts(other));
    }

    private static int[] parts(String number) {
        return Stream.of(number.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }

    /** Whether no check failed; warnings are allowed. */
    public boolean passed() {
        return findings.stream().noneMatch(each -> each.result() == Result.FAIL);
    }
}
