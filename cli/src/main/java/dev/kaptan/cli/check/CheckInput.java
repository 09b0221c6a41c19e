package dev.kaptan.cli.check;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The input of the security checks.
 *
 * @param directory the cluster's data directory
 * @param owner the owner of the data directory
 * @param probeViolations the probe requests that were wrongly accepted, by check number
 */
public record CheckInput(
        Path directory,
        String owner,
        Instant now,
        Map<String, List<String>> probeViolations,
        ClusterObjects objects) {

    public CheckInput {
        probeViolations = Map.copyOf(probeViolations);
    }

    List<String> violationsOf(String number) {
        return probeViolations.getOrDefault(number, List.of());
    }
}
