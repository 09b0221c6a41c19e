package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class HugePageLimitsTest {

    @Test
    void limitsEveryPageSizeOfTheHost(@TempDir Path host) throws IOException {
        for (var size : List.of("2048kB", "1048576kB", "64kB")) {
            Files.createDirectory(host.resolve("hugepages-" + size));
        }
        assertThat(HugePageLimits.of(Map.of(2L << 20, 8L << 20), host))
                .extracting(limit -> limit.getPageSize() + "=" + limit.getLimit())
                .containsExactlyInAnyOrder("2MB=8388608", "1GB=0", "64KB=0");
        assertThat(HugePageLimits.of(Map.of(), host.resolve("none"))).isEmpty();
    }

    @Test
    void findsTheControllerOnBothCgroupVersions(@TempDir Path cgroups) throws IOException {
        var hierarchy = Files.createDirectory(cgroups.resolve("hugetlb"));
        assertThat(HugePageLimits.hasController(cgroups)).isFalse();
        Files.createFile(hierarchy.resolve("cgroup.procs"));
        assertThat(HugePageLimits.hasController(cgroups)).isTrue();

        Files.writeString(cgroups.resolve("cgroup.controllers"), "cpu memory pids\n");
        assertThat(HugePageLimits.hasController(cgroups)).isFalse();
        Files.writeString(cgroups.resolve("cgroup.controllers"), "cpu hugetlb\n");
        assertThat(HugePageLimits.hasController(cgroups)).isTrue();
    }
}
