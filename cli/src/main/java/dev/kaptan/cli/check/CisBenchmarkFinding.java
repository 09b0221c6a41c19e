package dev.kaptan.cli.check;

/**
 * The result of a check.
 *
 * @param number the check's number in the CIS Kubernetes Benchmark 1.12
 * @param advice a one-line remediation; empty if the check passed
 */
public record CisBenchmarkFinding(String number, String title, Result result, String advice) {

    public enum Result {
        PASS,
        /** The finding should be reviewed, but is legitimate in some clusters. */
        WARN,
        FAIL
    }
}
