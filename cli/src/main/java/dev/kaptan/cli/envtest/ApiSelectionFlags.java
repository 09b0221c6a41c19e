package dev.kaptan.cli.envtest;

import dev.kaptan.api.engine.ServedApis;
import dev.kaptan.api.model.builtin.BetaKind;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.FixedGates;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.UserException;

import picocli.CommandLine.Option;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The flags of kube-apiserver that select its release, features and APIs. */
public final class ApiSelectionFlags {

    /** The resources that no version serves while their gate is off. */
    private static final Map<String, FeatureGate> GATED_RESOURCES =
            Map.of(
                    "clustertrustbundles", FeatureGate.CLUSTER_TRUST_BUNDLE,
                    "storageversionmigrations", FeatureGate.STORAGE_VERSION_MIGRATOR);

    private static final String BETA_CERTIFICATES = "certificates.k8s.io/v1beta1";

    @Option(names = "--emulated-version")
    private String version = KubernetesRelease.DEFAULT.toString();

    @Option(names = "--feature-gates", split = ",")
    private List<String> gates = List.of();

    @Option(names = "--runtime-config", split = ",")
    private List<String> runtimeConfig = List.of();

    /**
     * @throws UserException if a flag asks for what Kaptan does not implement
     */
    ServedApis apis() {
        var release = KubernetesRelease.parse(version.replaceFirst("^kube=", ""));
        for (var gate : switches("--feature-gates", gates).entrySet()) {
            release = with(release, gate.getKey().replaceFirst("^(kube)?:", ""), gate.getValue());
        }
        return select(release, switches("--runtime-config", runtimeConfig));
    }

    private static ServedApis select(KubernetesRelease release, Map<String, Boolean> apis) {
        apis.keySet().stream().filter(apis::get).forEach(key -> requireImplemented(release, key));
        List<BetaKind> betas =
                !apis.containsValue(true)
                        ? List.of()
                        : BetaKind.ALL.stream()
                                .filter(beta ->
                                        beta.existsIn(release) && isUngated(release, beta.plural()))
                                .filter(beta -> setting(keys(beta), apis).orElse(false))
                                .toList();
        return new ServedApis(
                release,
                kind ->
                        kind.plural().isEmpty()
                                || (isUngated(release, kind.plural())
                                        && setting(keys(kind), apis).orElse(true)),
                betas);
    }

    /** Parses {@code NAME=BOOLEAN} entries. A name alone means true. */
    private static Map<String, Boolean> switches(String flag, List<String> entries) {
        var switches = new LinkedHashMap<String, Boolean>();
        for (var entry : entries) {
            var parts = entry.strip().split("\\s*=\\s*", 2);
            var value = parts.length == 1 ? "true" : parts[1];
            if (!value.matches("(?i)true|false")) {
                throw new UserException(
                        "%s=%s: the value must be true or false".formatted(flag, entry));
            }
            switches.put(parts[0], Boolean.valueOf(value));
        }
        switches.remove("");
        return switches;
    }

    /** Returns whether {@link #requireDefault} knows the value of a feature gate. */
    public static boolean knowsGate(String name) {
        return gateNamed(name).isPresent()
                || FixedGates.defaultOf(name, KubernetesRelease.DEFAULT).isPresent();
    }

    private static Optional<FeatureGate> gateNamed(String name) {
        return Stream.of(FeatureGate.values())
                .filter(gate -> gate.name().replace("_", "").equalsIgnoreCase(name))
                .findFirst();
    }

    /**
     * Checks that a release has a feature gate at that value anyway.
     *
     * @throws UserException if it does not
     */
    public static void requireDefault(KubernetesRelease release, String name, boolean on) {
        var changed = with(release, name, on);
        if (Stream.of(FeatureGate.values())
                .anyMatch(gate -> changed.enables(gate) != release.enables(gate))) {
            throw new UserException(
                    "%s is %s in Kubernetes %s, and kaptan up changes no gate"
                            .formatted(name, on ? "off" : "on", release));
        }
    }

    private static KubernetesRelease with(KubernetesRelease release, String name, boolean on) {
        var problem = "--feature-gates=%s=%s is not supported: ".formatted(name, on);
        var gate = gateNamed(name);
        if (gate.isPresent()) {
            try {
                return release.with(gate.get(), on);
            } catch (IllegalArgumentException e) {
                throw new UserException(problem + e.getMessage(), e);
            }
        }
        boolean fixed =
                FixedGates.defaultOf(name, release)
                        .orElseThrow(() ->
                                new UserException(problem + "Kaptan does not know this gate"));
        if (on != fixed) {
            throw new UserException(
                    problem + "it is always %s in Kaptan's %s".formatted(fixed, release));
        }
        return release;
    }

    /** As upstream, accepts a beta version that the release does not have, and serves nothing. */
    private static void requireImplemented(KubernetesRelease release, String key) {
        var problem = "--runtime-config=%s=true is not supported: ".formatted(key);
        if (key.equals(BETA_CERTIFICATES)
                && release.isAtLeast(KubernetesRelease.V1_35)
                && release.enables(FeatureGate.POD_CERTIFICATE_REQUEST)) {
            throw new UserException(
                    problem
                            + "Kaptan does not implement its podcertificaterequests; enable only %s/clustertrustbundles"
                                    .formatted(key));
        }
        var known =
                Stream.concat(
                        BuiltInKinds.kinds(release).all().stream().flatMap(ApiSelectionFlags::keys),
                        BetaKind.ALL.stream().flatMap(ApiSelectionFlags::keys));
        if (known.noneMatch(key::equals)) {
            throw new UserException(
                    problem + "Kaptan does not implement this API in Kubernetes " + release);
        }
    }

    private static boolean isUngated(KubernetesRelease release, String plural) {
        FeatureGate gate = GATED_RESOURCES.get(plural);
        return gate == null || release.enables(gate);
    }

    private static Optional<Boolean> setting(Stream<String> keys, Map<String, Boolean> apis) {
        return keys.map(apis::get).filter(Objects::nonNull).findFirst();
    }

    private static Stream<String> keys(Kind kind) {
        return keys(kind.group(), kind.version(), kind.plural());
    }

    private static Stream<String> keys(BetaKind beta) {
        return keys(beta.group(), beta.version(), beta.plural());
    }

    /**
     * Returns the keys of {@code --runtime-config} that cover a resource, the most specific first.
     */
    private static Stream<String> keys(String group, String version, String plural) {
        var names =
                group.isEmpty() ? List.of("v1", "api/v1", "/v1") : List.of(group + "/" + version);
        var maturity = version.contains("beta") ? "api/beta" : "api/ga";
        return Stream.of(
                        names.stream().map(name -> name + "/" + plural),
                        names.stream(),
                        Stream.of(maturity, "api/all"))
                .flatMap(keys -> keys);
    }
}
