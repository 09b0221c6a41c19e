package dev.kaptan.api.engine;

import dev.kaptan.api.model.builtin.BetaKind;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.release.ReleaseApi;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The built-in APIs that a server offers its clients.
 *
 * @param enabled selects among the kinds of the release. The server still keeps its own objects of
 *     the others, but they are not discovered, and requests for them fail with 404
 * @param betas the beta versions to serve in addition
 */
public record ServedApis(KubernetesRelease release, Predicate<Kind> enabled, List<BetaKind> betas) {

    private static final Set<String> GENERIC_GROUPS =
            Set.of(
                    "admissionregistration.k8s.io",
                    "apiextensions.k8s.io",
                    "authentication.k8s.io",
                    "authorization.k8s.io",
                    "coordination.k8s.io",
                    "events.k8s.io",
                    "flowcontrol.apiserver.k8s.io",
                    "rbac.authorization.k8s.io");

    private static final Set<String> GENERIC_CORE_RESOURCES =
            Set.of("configmaps", "events", "namespaces", "secrets", "serviceaccounts");

    public ServedApis {
        betas = List.copyOf(betas);
    }

    /** Selects among the stable APIs only. */
    public ServedApis(KubernetesRelease release, Predicate<Kind> enabled) {
        this(release, enabled, List.of());
    }

    /** Returns all stable APIs of a release. */
    public static ServedApis all(KubernetesRelease release) {
        return new ServedApis(release, kind -> true);
    }

    /**
     * Returns false for a disabled kind, and for one that only stores its beta version's objects.
     */
    boolean serves(Kind kind) {
        return enabled.test(kind) && ReleaseApi.of(release).servesKind(kind.definition());
    }

    public boolean servesPods() {
        return enabled.test(
                Objects.requireNonNull(BuiltInKinds.kinds(release).byResource("", "v1", "pods")));
    }

    /** Returns whether a control plane without workloads needs a kind (KEP-4080). */
    public static boolean isGeneric(Kind kind) {
        return kind.plural().isEmpty()
                || GENERIC_GROUPS.contains(kind.group())
                || (kind.group().isEmpty() && GENERIC_CORE_RESOURCES.contains(kind.plural()));
    }
}
