package dev.kaptan.runtime.cgroup;

import java.util.List;
import java.util.stream.Stream;

/**
 * The name of a cgroup, whatever the driver.
 *
 * @param parts the names of its ancestors from the top down, and then its own
 */
public record CgroupName(List<String> parts) {

    public CgroupName {
        parts = List.copyOf(parts);
        if (parts.isEmpty() || !parts.stream().allMatch(part -> part.matches("\\w[-.\\w]*"))) {
            throw new IllegalArgumentException("invalid cgroup name: " + parts);
        }
    }

    public static CgroupName of(String... parts) {
        return new CgroupName(List.of(parts));
    }

    public CgroupName child(String name) {
        return new CgroupName(Stream.concat(parts.stream(), Stream.of(name)).toList());
    }
}
