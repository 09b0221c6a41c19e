package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A beta version of a built-in kind, which a server offers only on request. It is derived from the
 * kind's {@code v1} and stored as that (ADR 64).
 *
 * @param introduced the minor release that added it
 * @param deprecated the minor release that deprecated it
 * @param namesReplacement whether upstream's deprecation warning recommends {@code v1}
 */
public record BetaKind(
        String group,
        String version,
        String plural,
        int introduced,
        int deprecated,
        boolean namesReplacement) {

    private static final String POLICIES = "admissionregistration.k8s.io";
    private static final String DEVICES = "resource.k8s.io";

    /** Upstream stops serving a beta version this many releases after its deprecation. */
    private static final int RELEASES_UNTIL_REMOVAL = 3;

    /** The beta versions of all supported releases, in discovery order within each group. */
    public static final List<BetaKind> ALL =
            List.of(
                    new BetaKind(POLICIES, "v1beta1", "mutatingadmissionpolicies", 34, 37, true),
                    new BetaKind(
                            POLICIES, "v1beta1", "mutatingadmissionpolicybindings", 34, 37, true),
                    new BetaKind(
                            "certificates.k8s.io", "v1beta1", "clustertrustbundles", 33, 37, true),
                    new BetaKind("networking.k8s.io", "v1beta1", "ipaddresses", 31, 34, false),
                    new BetaKind("networking.k8s.io", "v1beta1", "servicecidrs", 31, 34, false),
                    new BetaKind(DEVICES, "v1beta2", "deviceclasses", 33, 36, false),
                    new BetaKind(DEVICES, "v1beta2", "devicetaintrules", 36, 39, false),
                    new BetaKind(DEVICES, "v1beta2", "resourceclaims", 33, 36, false),
                    new BetaKind(DEVICES, "v1beta2", "resourceclaimtemplates", 33, 36, false),
                    new BetaKind(DEVICES, "v1beta2", "resourceslices", 33, 36, false),
                    new BetaKind(DEVICES, "v1beta1", "deviceclasses", 32, 35, false),
                    new BetaKind(DEVICES, "v1beta1", "resourceclaims", 32, 35, false),
                    new BetaKind(DEVICES, "v1beta1", "resourceclaimtemplates", 32, 35, false),
                    new BetaKind(DEVICES, "v1beta1", "resourceslices", 32, 35, false),
                    new BetaKind(
                            "storage.k8s.io", "v1beta1", "volumeattributesclasses", 31, 34, true),
                    new BetaKind(
                            "storagemigration.k8s.io",
                            "v1beta1",
                            "storageversionmigrations",
                            35,
                            37,
                            true));

    /** Returns the OpenAPI definition name of a resource in a beta version, or null. */
    public static @Nullable String definition(String group, String version, String plural) {
        Kind stable = BuiltInKinds.kinds().byResource(group, "v1", plural);
        return stable != null
                        && ALL.stream()
                                .anyMatch(beta ->
                                        beta.version.equals(version)
                                                && beta.isVersionOf(group, plural))
                ? BetaSchemas.name(stable.definition(), version)
                : null;
    }

    public boolean existsIn(KubernetesRelease release) {
        return release.minor() >= introduced && release.minor() < removed();
    }

    boolean isVersionOf(String otherGroup, String otherPlural) {
        return group.equals(otherGroup) && plural.equals(otherPlural);
    }

    /** Returns upstream's warning, or an empty string if the version is not deprecated yet. */
    String deprecationWarning(String kind, KubernetesRelease release) {
        if (release.minor() < deprecated) {
            return "";
        }
        return "%s/%s %s is deprecated in v1.%d+, unavailable in v1.%d+"
                        .formatted(group, version, kind, deprecated, removed())
                + (namesReplacement ? "; use %s/v1 %s".formatted(group, kind) : "");
    }

    private int removed() {
        return deprecated + RELEASES_UNTIL_REMOVAL;
    }
}
