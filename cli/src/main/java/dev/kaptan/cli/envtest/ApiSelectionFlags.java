package dev.kaptan.cli.envtest;

import dev.kaptan.api.engine.ServedApis;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;

import picocli.CommandLine.Option;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The flags of kube-apiserver that select its release, features and APIs. */
final class ApiSelectionFlags {

    /** The gates of implemented API features that every supported release enables. */
    private static final Set<String> ALWAYS_ON =
            Set.of(
                    """
                    APIResponseCompression AnyVolumeDataSource AuthorizeNodeWithSelectors
                    AuthorizeWithSelectors ConsistentListFromCache CRDValidationRatcheting
                    CustomResourceFieldSelectors DRAAdminAccess DRAPrioritizedList
                    DRAResourceClaimDeviceStatus DynamicResourceAllocation InPlacePodVerticalScaling
                    JobBackoffLimitPerIndex JobManagedBy JobPodReplacementPolicy JobSuccessPolicy
                    LoadBalancerIPMode MatchLabelKeysInPodAffinity MatchLabelKeysInPodTopologySpread
                    MultiCIDRServiceAllocator NodeInclusionPolicyInPodTopologySpread OpenAPIEnums
                    PodDeletionCost PodLevelResources PodLifecycleSleepAction
                    PodObservedGenerationTracking PodSchedulingReadiness
                    PreferSameTrafficDistribution ProcMountType RecoverVolumeExpansionFailure
                    RecursiveReadOnlyMounts RelaxedDNSSearchValidation
                    RelaxedEnvironmentVariableValidation ServiceTrafficDistribution
                    SidecarContainers SupplementalGroupsPolicy UserNamespacesSupport
                    ValidatingAdmissionPolicy VolumeAttributesClass WatchList
                    """
                            .split("\\s+"));

    /** The gates of whole kinds. Kaptan serves only their stable version. */
    private static final Set<String> KIND_GATES =
            Set.of("ClusterTrustBundle", "MutatingAdmissionPolicy");

    @Option(names = "--emulated-version")
    private String version = KubernetesRelease.DEFAULT.toString();

    @Option(names = "--feature-gates", split = ",")
    private List<String> gates = List.of();

    @Option(names = "--runtime-config", split = ",")
    private List<String> runtimeConfig = List.of();

    /**
     * @throws IllegalArgumentException if a flag asks for what Kaptan does not implement
     */
    ServedApis apis() {
        var release = KubernetesRelease.parse(version.replaceFirst("^kube=", ""));
        for (var gate : switches("--feature-gates", gates).entrySet()) {
            release = with(release, gate.getKey().replaceFirst("^(kube)?:", ""), gate.getValue());
        }
        var apis = switches("--runtime-config", runtimeConfig);
        for (var api : apis.entrySet()) {
            if (api.getValue() && !isServed(release, api.getKey())) {
                throw new IllegalArgumentException(
                        "--runtime-config=%s=true is not supported: Kaptan serves the stable APIs of Kubernetes %s"
                                .formatted(api.getKey(), release));
            }
        }
        return new ServedApis(release, kind -> isEnabled(kind, apis));
    }

    /** Parses {@code NAME=BOOLEAN} entries. A name alone means true. */
    private static Map<String, Boolean> switches(String flag, List<String> entries) {
        var switches = new LinkedHashMap<String, Boolean>();
        for (var entry : entries) {
            var parts = entry.strip().split("\\s*=\\s*", 2);
            var value = parts.length == 1 ? "true" : parts[1];
            if (!value.matches("(?i)true|false")) {
                throw new IllegalArgumentException(
                        "%s=%s: the value must be true or false".formatted(flag, entry));
            }
            switches.put(parts[0], Boolean.valueOf(value));
        }
        switches.remove("");
        return switches;
    }

    private static KubernetesRelease with(KubernetesRelease release, String name, boolean on) {
        var problem = "--feature-gates=%s=%s is not supported: ".formatted(name, on);
        for (var gate : FeatureGate.values()) {
            if (gate.name().replace("_", "").equalsIgnoreCase(name)) {
                try {
                    return release.with(gate, on);
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException(problem + e.getMessage(), e);
                }
            }
        }
        if (!ALWAYS_ON.contains(name) && !KIND_GATES.contains(name) && !name.equals("AllAlpha")) {
            throw new IllegalArgumentException(problem + "Kaptan does not know this gate");
        }
        boolean fixed =
                ALWAYS_ON.contains(name)
                        || BuiltInKinds.kinds(release).all().stream()
                                .anyMatch(kind -> kind.kind().equals(name));
        if (on != fixed) {
            throw new IllegalArgumentException(
                    problem + "it is always %s in Kaptan's %s".formatted(fixed, release));
        }
        return release;
    }

    private static boolean isServed(KubernetesRelease release, String key) {
        return BuiltInKinds.kinds(release).all().stream()
                .flatMap(ApiSelectionFlags::keys)
                .anyMatch(key::equals);
    }

    private static boolean isEnabled(Kind kind, Map<String, Boolean> apis) {
        return kind.plural().isEmpty()
                || keys(kind).map(apis::get).filter(Objects::nonNull).findFirst().orElse(true);
    }

    /** Returns the keys of {@code --runtime-config} that cover a kind, the most specific first. */
    private static Stream<String> keys(Kind kind) {
        var names =
                kind.group().isEmpty()
                        ? List.of("v1", "api/v1", "/v1")
                        : List.of(kind.apiVersion());
        var maturity = kind.version().contains("beta") ? "api/beta" : "api/ga";
        return Stream.of(
                        names.stream().map(name -> name + "/" + kind.plural()),
                        names.stream(),
                        Stream.of(maturity, "api/all"))
                .flatMap(keys -> keys);
    }
}
