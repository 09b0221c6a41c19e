package dev.kaptan.runtime.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

class ProcessResultTest {

    @Test
    void keepsWhatAProgramSaysAndHowItEnds() {
        var execution = ProcessResult.of("sh", "-c", "echo one; echo two >&2; exit 3");
        assertThat(execution).isEqualTo(new ProcessResult(3, List.of("one", "two")));
        assertThat(ProcessResult.of("/no/such/program").exitCode()).isEqualTo(127);
    }

    /** A download that a stop of the cluster waits for may last for minutes. */
    @Test
    void anInterruptEndsTheProgram() throws Exception {
        var begun = new CountDownLatch(1);
        var command = List.of("sh", "-c", "echo begun; exec sleep 300");
        var thread =
                Thread.ofVirtual()
                        .start(() -> ProcessResult.of(Map.of(), line -> begun.countDown(), command));
        begun.await();
        thread.interrupt();
        assertThat(thread.join(Duration.ofMinutes(1))).isTrue();
    }
}
