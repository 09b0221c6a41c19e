package dev.kaptan.controller.autoscaling;

import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DiscoveryClient;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** Finds the paths of kinds. The server is asked for those that are unknown, once a minute. */
final class RestMapper {
    private static final Duration OLDEST = Duration.ofMinutes(1);

    private static final List<ApiResource> USUAL =
            List.of(
                    usual("apps/v1", "deployments", "Deployment"),
                    usual("apps/v1", "replicasets", "ReplicaSet"),
                    usual("apps/v1", "statefulsets", "StatefulSet"),
                    usual("v1", "replicationcontrollers", "ReplicationController"));

    private record DiscoverySnapshot(Instant at, List<ApiResource> resources) {}

    private final DiscoveryClient discovery;
    private final InstantSource clock;
    private volatile DiscoverySnapshot known = new DiscoverySnapshot(Instant.EPOCH, USUAL);

    RestMapper(DiscoveryClient discovery, InstantSource clock) {
        this.discovery = discovery;
        this.clock = clock;
    }

    private static ApiResource usual(String apiVersion, String plural, String kind) {
        return new ApiResource(apiVersion, plural, kind, true, Set.of("get"));
    }

    /** The resource of a kind in any version of its group, or null if none is served. */
    @Nullable ApiResource find(@Nullable String apiVersion, String kind)
            throws InterruptedException {
        var version = apiVersion == null ? "" : apiVersion;
        var found = find(known.resources(), version, kind);
        var now = clock.instant();
        if (found != null || known.at().plus(OLDEST).isAfter(now)) {
            return found;
        }
        known = new DiscoverySnapshot(now, discovery.resources().resources());
        return find(known.resources(), version, kind);
    }

    private static @Nullable ApiResource find(
            List<ApiResource> resources, String apiVersion, String kind) {
        int slash = apiVersion.indexOf('/');
        var group = slash < 0 ? "" : apiVersion.substring(0, slash);
        return resources.stream()
                .filter(each -> each.kind().equals(kind) && each.group().equals(group))
                .findFirst()
                .orElse(null);
    }
}
