package dev.kaptan.standalone.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

class LinuxPlatformTest {

    @TempDir Path proc;

    private final List<String> lines = new ArrayList<>();

    private void write(String file, String text) throws IOException {
        Files.createDirectories(proc.resolve(file).getParent());
        Files.writeString(proc.resolve(file), text);
    }

    @Test
    void reportsEachKernelProblemWithItsFix() throws Exception {
        write("sys/fs/inotify/max_user_instances", "128\n");
        write("sys/net/ipv4/ip_forward", "0\n");
        write("meminfo", "MemTotal: 9000000 kB\nMemAvailable:   512000 kB\n");
        var diagnosis = new DoctorReportPrinter(lines::add);
        new LinuxPlatform(proc).checkHost(diagnosis, false, true, proc);
        assertThat(diagnosis.isHealthy()).isFalse();
        assertThat(String.join("\n", lines))
                .contains(
                        "sudo sysctl fs.inotify.max_user_instances=8192",
                        "sudo sysctl net.ipv4.ip_forward=1",
                        "FIX   only 500 MiB of memory");
    }

    @Test
    void acceptsSettingsThatTheKernelDoesNotExpose() throws Exception {
        new LinuxPlatform(proc).checkHost(new DoctorReportPrinter(lines::add), true, false, proc);
        assertThat(lines).contains("ok    inotify limits");
    }

    @Test
    void theKernelsDefaultInotifyLimitIsNoProblem() throws Exception {
        write("sys/fs/inotify/max_user_instances", "128\n");
        new LinuxPlatform(proc).checkHost(new DoctorReportPrinter(lines::add), true, false, proc);
        assertThat(lines)
                .filteredOn(line -> line.contains("inotify"))
                .singleElement()
                .asString()
                .doesNotStartWith("FIX");
    }
}
