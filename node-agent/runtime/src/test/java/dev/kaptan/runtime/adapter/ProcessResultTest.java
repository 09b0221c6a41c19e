package dev.kaptan.runtime.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

class ProcessResultTest {

    @Test
    void capturesOutputAndExitCode() {
        var processResult = ProcessResult.of("sh", "-c", "echo one; echo two >&2; exit 3");
        assertThat(processResult).isEqualTo(new ProcessResult(3, List.of("one", "two")));
        assertThat(ProcessResult.of("/no/such/program").exitCode()).isEqualTo(127);
    }

    /** Otherwise cluster shutdown could wait minutes for a download. */
    @Test
    void anInterruptKillsTheProgram() throws Exception {
        var begun = new CountDownLatch(1);
        var command = List.of("sh", "-c", "echo begun; exec sleep 300");
        var thread =
                Thread.ofVirtual()
                        .start(() ->
                                ProcessResult.of(Map.of(), line -> begun.countDown(), command));
        begun.await();
        thread.interrupt();
        assertThat(thread.join(Duration.ofMinutes(1))).isTrue();
    }
}
