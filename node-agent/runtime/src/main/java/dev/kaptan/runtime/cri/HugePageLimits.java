package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.HugepageLimit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Limits on huge pages in the CRI's terms. */
final class HugePageLimits {
    private static final Path SIZES = Path.of("/sys/kernel/mm/hugepages");
    private static final Pattern SIZE = Pattern.compile("hugepages-(\\d+)kB");

    private HugePageLimits() {}

    /**
     * One for each size of page that the host has: a size without a limit would be free for all.
     *
     * @param wanted bytes by the size of a page
     */
    static List<HugepageLimit> of(Map<Long, Long> wanted) {
        return of(wanted, SIZES);
    }

    static List<HugepageLimit> of(Map<Long, Long> wanted, Path sizes) {
        var limits = new ArrayList<HugepageLimit>();
        try (var found = Files.newDirectoryStream(sizes)) {
            for (var size : found) {
                var name = SIZE.matcher(size.getFileName().toString());
                if (name.matches()) {
                    long kib = Long.parseLong(name.group(1));
                    limits.add(
                            HugepageLimit.newBuilder()
                                    .setPageSize(text(kib))
                                    .setLimit(wanted.getOrDefault(kib * 1024, 0L))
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
