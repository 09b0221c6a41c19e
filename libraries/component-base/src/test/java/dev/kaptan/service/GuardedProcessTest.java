package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GuardedProcessTest {

    /** The output ends only when every process that holds it has exited. */
    @ParameterizedTest
    @ValueSource(strings = {"sleep 120 &", "(setsid sleep 120 &);", "env -i sleep 120 &"})
    void theEndOfThePipeKillsTheChildAndItsDescendants(String descendant) throws Exception {
        var script = descendant + " echo; sleep 120";
        try (var child = GuardedProcess.start(new ProcessBuilder("sh", "-c", script))) {
            var output = child.process().getInputStream();
            assertThat(output.read()).isEqualTo('\n');

            child.watchdog().getOutputStream().close(); // as the kernel does after SIGKILL

            assertThat(output.readAllBytes()).isEmpty();
            assertThat(child.process().waitFor()).isEqualTo(137);
        }
    }

    @Test
    void closingLeavesTheChildAlone() throws Exception {
        var child = GuardedProcess.start(new ProcessBuilder("cat"));

        child.close();
        child.watchdog().waitFor();
        child.process().getOutputStream().close();

        assertThat(child.process().waitFor()).isZero();
    }
}
