package dev.kaptan.api.model.quantity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.UpstreamFixtures;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

class QuantityTest {

    @ParameterizedTest
    @CsvSource({
        "1000m,1",
        "0.5,500m",
        "1.5,1500m",
        "100000,100k",
        "1Gi,1Gi",
        "1024Mi,1Gi",
        "1.5Gi,1536Mi",
        "0.5Mi,512Ki",
        "0.5Ki,512",
        "1e3,1e3",
        "1E6,1E6",
        "12e6,12e6",
        "0,0",
        "0.0Gi,0",
        "-1,-1",
        "0.0000000001,1n",
        "1234567,1234567",
        "1,1",
        "2.50,2500m",
        "1Ei,1Ei",
        "+5,+5",
    })
    void writesTheCanonicalForm(String text, String canonical) {
        assertThat(Quantity.parse(text)).hasToString(canonical);
    }

    /** Upstream's results, including those for Pod fields, which are rounded to milli-units. */
    @TestFactory
    Stream<DynamicTest> parsesAndFormatsLikeUpstream() {
        return UpstreamFixtures.rows("quantity.tsv")
                .map(row ->
                        DynamicTest.dynamicTest(
                                "'" + row.getFirst() + "'",
                                () -> {
                                    assertThat(evaluate(row.getFirst().strip(), Quantity::toString))
                                            .isEqualTo(row.get(1));
                                    if (!row.get(2).equals("-")) {
                                        assertThat(
                                                        evaluate(
                                                                row.getFirst(),
                                                                q -> q.roundedToMilli().toString()))
                                                .isEqualTo(row.get(2));
                                    }
                                    if (!row.get(3).equals("-")) {
                                        assertThat(Quantity.parse(row.getFirst()).value())
                                                .isEqualTo(Long.parseLong(row.get(3)));
                                    }
                                }));
    }

    private static String evaluate(String text, Function<Quantity, String> operation) {
        try {
            return operation.apply(Quantity.parse(text));
        } catch (IllegalArgumentException rejected) {
            return "error: " + rejected.getMessage();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abc", "1.2.3", "1 Gi", "1gi", "1Kii", "--1"})
    void rejectsInvalidQuantities(String text) {
        assertThatThrownBy(() -> Quantity.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({"250m,1,250", "1,1,1000", "1500m,2,1500", "1Ki,1024,1024000"})
    void roundsUpToWholeUnits(String text, long value, long milli) {
        assertThat(Quantity.parse(text).value()).isEqualTo(value);
        assertThat(Quantity.parse(text).milliValue()).isEqualTo(milli);
    }

    @ParameterizedTest
    @CsvSource({
        "1e2000000000,9223372036854775807",
        "-1e2000000000,-9223372036854775807",
        "1.5e99999999999,9223372036854775807",
        "1e-2000000000,1",
        "0e2000000000,0"
    })
    void capsAmountsThatWouldExpandToGigabytes(String text, long value) {
        Quantity quantity = Quantity.parse(text);
        assertThat(quantity.value()).isEqualTo(value);
        assertThat(quantity.plus(Quantity.of(1)).toString()).hasSizeLessThan(30);
    }

    @RepeatedTest(200)
    void sumsAreExactAndRoundTripThroughText(RepetitionInfo info) {
        var random = new SplittableRandom(info.getCurrentRepetition());
        long a = random.nextLong(1_000_000_000L);
        long b = random.nextLong(1_000_000_000L);
        Quantity sum = Quantity.parse(a + "m").plus(Quantity.parse(b + "m"));
        assertThat(sum.milliValue()).as("seed %d", info.getCurrentRepetition()).isEqualTo(a + b);
        assertThat(Quantity.parse(sum.toString())).isEqualTo(sum);
        assertThat(sum.minus(Quantity.parse(b + "m"))).isEqualTo(Quantity.parse(a + "m"));
    }
}
