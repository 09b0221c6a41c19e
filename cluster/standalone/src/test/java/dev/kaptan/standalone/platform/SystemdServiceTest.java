package dev.kaptan.standalone.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class SystemdServiceTest {

    @TempDir Path directory;

    @Test
    void stopsOnlyItsOwnUnitBeforeAKill() throws Exception {
        var calls = directory.resolve("calls");
        var systemctl = List.of("sh", "-c", "echo \"$@\" >>\"$0\"", calls.toString());
        var unit = directory.resolve("kaptan.service");
        var service = new SystemdService(unit, directory, systemctl, true, true);
        service.install(
                new BootService.Spec(
                        List.of("up"),
                        List.of("down"),
                        directory.resolve("pid"),
                        directory.resolve("env"),
                        Map.of()));

        new SystemdService(unit, directory.resolve("other"), systemctl, true, true).expectExit();
        assertThat(calls).content().doesNotContain("stop");
        service.expectExit();
        assertThat(calls).content().endsWith("--no-block stop kaptan.service\n");
    }
}
