package dev.kaptan.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.Stream;

/** Asks the judge about the objects that modeled operators leave behind. */
class DeletionRulesTest {
    @ParameterizedTest
    @CsvSource({
        "PersistentVolumeClaim, Passed",
        "Secret, Failed",
        "Secret PersistentVolumeClaim, Noted",
        "Secret Service PersistentVolumeClaim, Failed"
    })
    void onlyAClaimAndItsSecretsMayOutliveTheSample(String kinds, String outcome) {
        var checker =
                new SeededRuns(run ->
                        Stream.of(kinds.split(" "))
                                .forEach(kind -> run.put(kind, SeededRuns.UNOWNED, "{}")))
                        .checker("cleans-up");

        assertThat(SeededRuns.explore(checker).getFirst().outcome().getClass().getSimpleName())
                .isEqualTo(outcome);
    }
}
