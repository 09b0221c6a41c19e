package dev.kaptan.cli.check;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * All that the checks look at.
 *
 * @param directory the data directory of the cluster
 * @param owner of the data directory
 * @param answers what did not refuse as it should, by the number of its check
 */
public record CheckInput(
        Path directory,
        String owner,
        Instant now,
        Map<String, List<String>> answers,
        ClusterObjects objects) {

    public CheckInput {
        answers = Map.copyOf(answers);
    }

    List<String> answered(String number) {
        return answers.getOrDefault(number, List.of());
    }
}
