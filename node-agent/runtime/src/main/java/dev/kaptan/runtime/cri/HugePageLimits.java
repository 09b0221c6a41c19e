package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.HugepageLimit;
import dev.kaptan.runtime.cgroup.CgroupTree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Translates huge page limits to the CRI. */
final class HugePageLimits {
    private static final Path SIZES = Path.of("/sys/kernel/mm/hugepages");
    private static final Pattern SIZE = Pattern.compile("hugepages-(\\d+)kB");

    private HugePageLimits() {}

    /**
     * Returns a limit for every page size of the host, because a size without one would be
     * unlimited. Without the cgroup controller, some engines fail for any limit, so a container
     * that requests no huge pages gets none.
     *
     * @param requested bytes by page size
     */
    static List<HugepageLimit> of(Map<Long, Long> requested) {
        return requested.isEmpty() && !hasController(CgroupTree.MOUNT_POINT)
                ? List.of()
                : of(requested, SIZES);
    }

    static boolean hasController(Path cgroups) {
        try {
            return Files.readString(cgroups.resolve("cgroup.controllers")).contains("hugetlb");
        } catch (IOException version1) {
            return Files.exists(cgroups.resolve("hugetlb/cgroup.procs"));
        }
    }

    static List<HugepageLimit> of(Map<Long, Long> requested, Path sizes) {
        var limits = new ArrayList<HugepageLimit>();
        try (var found = Files.newDirectoryStream(sizes)) {
            for (var size : found) {
                var name = SIZE.matcher(size.getFileName().toString());
                if (name.matches()) {
                    long kib = Long.parseLong(name.group(1));
                    limits.add(
                            HugepageLimit.newBuilder()
                                    .setPageSize(text(kib))
                                    .setLimit(requested.getOrDefault(kib * 1024, 0L))
                                    .build());
                }
            }
            return limits;
        } catch (IOException none) {
            return List.of();
        }
    }

    private static String text(long kib) {
        if (kib % (1 << 20) == 0) {
            return (kib >> 20) + "GB";
        }
        return kib % (1 << 10) == 0 ? (kib >> 10) + "MB" : kib + "KB";
    }
}
