package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.release.ReleaseApi;

import tools.jackson.databind.JsonNode;

import java.util.List;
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

    /**
     * Returns the kinds of a release, followed by some beta versions. The result has the stable
     * version of each of those, even if the release does not serve it yet.
     */
    public static Kinds kinds(KubernetesRelease release, List<BetaKind> betas) {
        Kinds kinds = kinds(release);
        if (betas.isEmpty()) {
            return kinds;
        }
        List<JsonNode> declarations = declarations().valueStream().toList();
        for (BetaKind beta : betas) {
            JsonNode declaration =
                    declarations.stream()
                            .filter(each ->
                                    beta.isVersionOf(
                                            Json.text(each, "group"), Json.text(each, "plural")))
                            .findFirst()
                            .orElseThrow();
            Kind stable = kinds.byResource(beta.group(), "v1", beta.plural());
            if (stable == null) {
                stable = KindIndexReader.read(declaration, release);
                kinds = kinds.plus(List.of(stable));
            }
            kinds = kinds.plus(List.of(KindIndexReader.read(declaration, release, beta, stable)));
        }
        return kinds;
    }

    private static JsonNode declarations() {
        return Json.parse(OpenApiDefinitions.resource("kinds.json"));
    }

    private static Kinds read(KubernetesRelease release) {
        return new Kinds(
                release,
                declarations()
                        .valueStream()
                        .filter(kind ->
                                ReleaseApi.of(release).servesKind(Json.text(kind, "definition")))
                        .map(kind -> KindIndexReader.read(kind, release))
                        .toList());
    }
}
