package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.release.ReleaseApi;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Provides the built-in Kubernetes kinds. */
public final class BuiltInKinds {

    private static final Map<KubernetesRelease, Kinds> BY_RELEASE = new ConcurrentHashMap<>();

    private BuiltInKinds() {}

    /** Returns the kinds of the default release. */
    public static Kinds kinds() {
        return kinds(KubernetesRelease.DEFAULT);
    }

    /**
     * Returns the kinds of a release. Only the first call is expensive, and schemas are loaded on
     * first use.
     */
    public static Kinds kinds(KubernetesRelease release) {
        return BY_RELEASE.computeIfAbsent(release, BuiltInKinds::read);
    }

    private static Kinds read(KubernetesRelease release) {
        return new Kinds(
                release,
                Json.parse(OpenApiDefinitions.resource("kinds.json"))
                        .valueStream()
                        .filter(kind ->
                                ReleaseApi.of(release).servesKind(Json.text(kind, "definition")))
                        .map(kind -> KindIndexReader.read(kind, release))
                        .toList());
    }
}
