package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A sandbox as reported by the runtime.
 *
 * @param ip its address, or null if it uses the host network or is not running
 * @param secondaryIp its address of the other IP family, if it has one
 */
public record Sandbox(
        String id,
        PodIdentity pod,
        int attempt,
        boolean running,
        @Nullable String ip,
        @Nullable String secondaryIp,
        Map<String, String> labels,
        Instant createdAt) {

    public Sandbox {
        ArgumentChecks.notBlank("id", id);
        requireNonNull(pod, "pod");
        ArgumentChecks.notNegative("attempt", attempt);
        labels = Map.copyOf(labels);
        requireNonNull(createdAt, "createdAt");
    }

    /** Creates a sandbox with at most one address. */
    public Sandbox(
            String id,
            PodIdentity pod,
            int attempt,
            boolean running,
            @Nullable String ip,
            Map<String, String> labels,
            Instant createdAt) {
        this(id, pod, attempt, running, ip, null, labels, createdAt);
    }

    /** Returns its addresses, the primary one first. */
    public List<String> ips() {
        return Stream.of(ip, secondaryIp).filter(Objects::nonNull).toList();
    }
}
