package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

class IdleCollectionTest {

    @ParameterizedTest
    @CsvSource({"Serial, 150, true", "G1, 10, true", "G1, 150, false"})
    void onlyG1WithALargeHeapAvoidsTheFullPause(String collector, int liveMebibytes, boolean full)
            throws Exception {
        var jvm =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+Use" + collector + "GC",
                                "-Xms600m",
                                "-Xmx600m",
                                "-Xlog:gc",
                                "-cp",
                                System.getProperty("java.class.path"),
                                IdleProcess.class.getName(),
                                Integer.toString(liveMebibytes))
                        .redirectErrorStream(true)
                        .start();
        var log = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(jvm.waitFor()).as(log).isZero();
        assertThat(log.contains("Pause Full")).as(log).isEqualTo(full);
    }

    static final class IdleProcess {
        static byte[] live;

        public static void main(String[] args) throws InterruptedException {
            live = new byte[Integer.parseInt(args[0]) << 20];
            IdleCollection.run(Duration.ofMillis(100));
        }
    }
}
