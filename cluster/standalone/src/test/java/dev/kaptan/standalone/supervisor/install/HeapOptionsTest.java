package dev.kaptan.standalone.supervisor.install;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

class HeapOptionsTest {

    @ParameterizedTest
    @CsvSource({"256, Serial", "1024, Serial", "1025, G1", "65536, G1"})
    void theJvmAcceptsTheOptionsAndUsesTheCollector(long mebibytes, String collector)
            throws Exception {
        var command =
                new ArrayList<>(
                        List.of(Installation.current().commandLines().program().toString()));
        command.addAll(HeapOptions.of(mebibytes << 20, 100_000_001));
        command.addAll(List.of("-Xlog:gc", "-version"));

        var jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output).contains("Using " + collector).doesNotContainIgnoringCase("warning");
        assertThat(jvm.waitFor()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"4096, 0, 128", "4096, 20, 128", "4096, 300, 600", "4096, 9000, 1024"})
    void theHeapStartsWithRoomForTheStoreWithinAQuarterOfItsLimit(
            long limit, long stored, long initial) {
        assertThat(HeapOptions.of(limit << 20, stored << 20))
                .contains("-XX:InitialHeapSize=" + (initial << 20));
    }
}
