package dev.kaptan.cli.check;

/**
 * What a check found.
 *
 * @param number of the check in the CIS Kubernetes Benchmark 1.12
 * @param advice what to do about it, in one line; empty where the check passed
 */
public record CheckFinding(String number, String title, Result result, String advice) {

    public enum Result {
        PASS,
        /** Worth a look: there are good reasons for it in some clusters. */
        WARN,
        FAIL
    }
}
