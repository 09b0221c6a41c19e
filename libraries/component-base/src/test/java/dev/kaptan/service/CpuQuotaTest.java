package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class CpuQuotaTest {

    @TempDir Path mount;

    @Test
    void theQuotaOfAnAncestorApplies() throws IOException {
        write("membership", "0::/slice/unit");
        write("slice/cpu.max", "10000 100000");
        write("slice/unit/cpu.max", "max 100000");

        assertThat(cores()).isEqualTo(0.1);
    }

    @Test
    void cgroupV1HasAHierarchyPerController() throws IOException {
        write("membership", "3:memory:/pod\n2:cpu,cpuacct:/pod");
        write("cpu,cpuacct/cpu.cfs_quota_us", "-1");
        write("cpu,cpuacct/cpu.cfs_period_us", "100000");
        write("cpu,cpuacct/pod/cpu.cfs_quota_us", "25000");
        write("cpu,cpuacct/pod/cpu.cfs_period_us", "100000");

        assertThat(cores()).isEqualTo(0.25);
    }

    @Test
    void noQuotaAndALargeQuotaCountAsOneCore() throws IOException {
        assertThat(cores()).isEqualTo(1);

        write("membership", "0::/");
        write("cpu.max", "400000 100000");

        assertThat(cores()).isEqualTo(1);
    }

    private double cores() {
        return CpuQuota.cores(mount.resolve("membership"), mount);
    }

    private void write(String name, String content) throws IOException {
        var file = mount.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content + "\n");
    }
}
