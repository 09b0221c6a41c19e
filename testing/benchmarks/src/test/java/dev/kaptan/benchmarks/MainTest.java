package dev.kaptan.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

@Tag("integration")
class MainTest {
    @Test
    void readsValuesAndKeepsDefaults() {
        var etcd =
                Main.commandLine()
                        .parseArgs("etcd", "--seconds=7", "--clients=1,16")
                        .subcommand()
                        .commandSpec();
        assertThat(etcd.findOption("--seconds").<Integer>getValue()).isEqualTo(7);
        assertThat(etcd.findOption("--members").<Integer>getValue()).isEqualTo(1);
        assertThat(etcd.findOption("--clients").<List<Integer>>getValue()).containsExactly(1, 16);
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, --typo=x, Unknown option",
        "etcd, port=5, Unmatched argument",
        "etcd, --port=x, is not an int"
    })
    void rejectsBadArgumentsBeforeMeasuring(String benchmark, String argument, String message) {
        assertThatThrownBy(() -> Main.commandLine().parseArgs(benchmark, argument))
                .hasMessageContaining(message);
    }
}
