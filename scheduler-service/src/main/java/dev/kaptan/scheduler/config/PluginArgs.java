package dev.kaptan.scheduler.config;

import dev.kaptan.client.json.ModelSerialization;

import io.fabric8.kubernetes.api.model.NodeAffinity;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The plugin arguments of a profile ({@code pluginConfig}).
 *
 * @param strategy the scoring strategy of {@code NodeResourcesFit}
 * @param ignoredResources the extended resources and resource groups that {@code NodeResourcesFit}
 *     ignores
 * @param balanced the resources that {@code NodeResourcesBalancedAllocation} considers
 * @param spread the default constraints, or null for the system defaults
 * @param addedAffinity applies to every Pod of the profile in addition to its own affinity; null
 *     for none
 * @param interPodAffinity the arguments of {@code InterPodAffinity}
 * @param preemptionArgs the arguments of {@code DefaultPreemption}
 */
public record PluginArgs(
        ScoringStrategy strategy,
        Set<String> ignoredResources,
        Set<String> balanced,
        @Nullable List<DefaultSpreadConstraint> spread,
        @Nullable NodeAffinity addedAffinity,
        InterPodAffinityArgs interPodAffinity,
        DefaultPreemptionArgs preemptionArgs) {

    /**
     * The arguments of {@code InterPodAffinity}.
     *
     * @param hardWeight the score weight of an existing Pod's required affinity
     * @param ignoresPreferences whether to ignore the preferred terms of existing Pods
     */
    public record InterPodAffinityArgs(int hardWeight, boolean ignoresPreferences) {}

    /**
     * The arguments of {@code DefaultPreemption}. It considers {@code percentage} percent of the
     * Nodes, but at least {@code absolute} Nodes.
     */
    public record DefaultPreemptionArgs(int percentage, int absolute) {}

    private static final int BIND_SECONDS = 600;
    private static final Set<String> CONFIGURABLE =
            Set.of(
                    "NodeResourcesFit",
                    "NodeResourcesBalancedAllocation",
                    "PodTopologySpread",
                    "NodeAffinity",
                    "InterPodAffinity",
                    "DefaultPreemption",
                    "VolumeBinding");

    /** Upstream's defaults. */
    public static final PluginArgs DEFAULT = new ArgsReader(Map.of(), new ConfigErrors()).args();

    static PluginArgs read(ConfigObjectReader profile, ConfigErrors configErrors) {
        var given = new HashMap<String, ConfigObjectReader>();
        profile.objects(
                "pluginConfig",
                entry -> {
                    var name = entry.text("name", "");
                    var args = entry.object("args");
                    if (!CONFIGURABLE.contains(name)) {
                        configErrors.add(
                                "%s: plugin \"%s\" takes no args".formatted(entry.path(), name));
                    } else if (args != null && given.put(name, args) != null) {
                        configErrors.duplicate(entry.path(), name);
                    }
                    return name;
                });
        return new ArgsReader(given, configErrors).args();
    }

    /** Reads the arguments of each plugin. Missing arguments get upstream's defaults. */
    private record ArgsReader(Map<String, ConfigObjectReader> given, ConfigErrors configErrors) {

        private <T> T of(String plugin, Function<ConfigObjectReader, T> read) {
            var fields = given.getOrDefault(plugin, ConfigObjectReader.of(Map.of(), configErrors));
            fields.ignore("apiVersion", "kind");
            return fields.readStrictly(read);
        }

        PluginArgs args() {
            var ignored = new HashSet<String>();
            var strategy =
                    of(
                            "NodeResourcesFit",
                            fit -> {
                                ignored.addAll(fit.strings("ignoredResources"));
                                fit.strings("ignoredResourceGroups")
                                        .forEach(group -> ignored.add(group + "/"));
                                return ScoringStrategy.read(fit, configErrors);
                            });
            var balanced =
                    of(
                            "NodeResourcesBalancedAllocation",
                            each -> ScoringStrategy.resources(each, configErrors).keySet());
            var interPodAffinity =
                    of(
                            "InterPodAffinity",
                            each ->
                                    new InterPodAffinityArgs(
                                            number(each, "hardPodAffinityWeight", 1, 100),
                                            each.flag("ignorePreferredTermsOfExistingPods")));
            of("VolumeBinding", this::volumes);
            return new PluginArgs(
                    strategy,
                    ignored,
                    balanced,
                    of(
                            "PodTopologySpread",
                            each -> DefaultSpreadConstraint.read(each, configErrors)),
                    of("NodeAffinity", this::affinity),
                    interPodAffinity,
                    of("DefaultPreemption", this::candidates));
        }

        private String volumes(ConfigObjectReader fields) {
            int seconds = fields.number("bindTimeoutSeconds", BIND_SECONDS);
            if (seconds != BIND_SECONDS) {
                configErrors.invalid(
                        fields.pathOf("bindTimeoutSeconds"),
                        seconds,
                        "this scheduler always waits for " + BIND_SECONDS + " seconds");
            }
            return "";
        }

        private int number(ConfigObjectReader fields, String name, int otherwise, int most) {
            int number = fields.number(name, otherwise);
            configErrors.range(
                    fields.pathOf(name),
                    number,
                    0,
                    most,
                    "not in valid range [0, %d]".formatted(most));
            return number;
        }

        private DefaultPreemptionArgs candidates(ConfigObjectReader fields) {
            int percentage = number(fields, "minCandidateNodesPercentage", 10, 100);
            int absolute = number(fields, "minCandidateNodesAbsolute", 100, Integer.MAX_VALUE);
            if (percentage == 0 && absolute == 0) {
                configErrors.invalid(
                        fields.pathOf("minCandidateNodesPercentage"),
                        0,
                        "cannot be zero at the same time as minCandidateNodesAbsolute");
            }
            return new DefaultPreemptionArgs(percentage, absolute);
        }

        private @Nullable NodeAffinity affinity(ConfigObjectReader fields) {
            var added = fields.raw("addedAffinity");
            if (added == null) {
                return null;
            }
            try {
                return ModelSerialization.SHARED.unmarshal(
                        ModelSerialization.SHARED.asJson(added), NodeAffinity.class);
            } catch (RuntimeException e) {
                configErrors.invalid(
                        fields.pathOf("addedAffinity"), added, String.valueOf(e.getMessage()));
                return null;
            }
        }
    }
}
