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
        command.addAll(HeapOptions.of(mebibytes << 20));
        command.addAll(List.of("-Xlog:gc", "-version"));

        var jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output).contains("Using " + collector).doesNotContainIgnoringCase("warning");
        assertThat(jvm.waitFor()).isZero();
    }
}
