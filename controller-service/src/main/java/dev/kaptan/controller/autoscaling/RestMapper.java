package dev.kaptan.controller.autoscaling;

import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DiscoveryClient;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** Maps kinds to API resources. An unknown kind triggers discovery, at most once a minute. */
final class RestMapper {
    private static final Duration MIN_REFRESH_INTERVAL = Duration.ofMinutes(1);

    private static final List<ApiResource> BUILT_IN =
            List.of(
                    builtIn("apps/v1", "deployments", "Deployment"),
                    builtIn("apps/v1", "replicasets", "ReplicaSet"),
                    builtIn("apps/v1", "statefulsets", "StatefulSet"),
                    builtIn("v1", "replicationcontrollers", "ReplicationController"));

    private record DiscoverySnapshot(Instant at, List<ApiResource> resources) {}

    private final DiscoveryClient discovery;
    private final InstantSource clock;
    private volatile DiscoverySnapshot discoverySnapshot =
            new DiscoverySnapshot(Instant.EPOCH, BUILT_IN);

    RestMapper(DiscoveryClient discovery, InstantSource clock) {
        this.discovery = discovery;
        this.clock = clock;
    }

    private static ApiResource builtIn(String apiVersion, String plural, String kind) {
        return new ApiResource(apiVersion, plural, kind, true, Set.of("get"));
    }

    /** Returns the resource of a kind in any version of its group, or null if none is served. */
    @Nullable ApiResource find(@Nullable String apiVersion, String kind)
            throws InterruptedException {
        var version = apiVersion == null ? "" : apiVersion;
        var found = find(discoverySnapshot.resources(), version, kind);
        var now = clock.instant();
        if (found != null || discoverySnapshot.at().plus(MIN_REFRESH_INTERVAL).isAfter(now)) {
            return found;
        }
        discoverySnapshot = new DiscoverySnapshot(now, discovery.resources().resources());
        return find(discoverySnapshot.resources(), version, kind);
    }

    static String group(@Nullable String apiVersion) {
        return apiVersion == null || !apiVersion.contains("/")
                ? ""
                : apiVersion.substring(0, apiVersion.indexOf('/'));
    }

    private static @Nullable ApiResource find(
            List<ApiResource> resources, String apiVersion, String kind) {
        var group = group(apiVersion);
        return resources.stream()
                .filter(each -> each.kind().equals(kind) && each.group().equals(group))
                .findFirst()
                .orElse(null);
    }
}
