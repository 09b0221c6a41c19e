package dev.kaptan.scheduler.config;

import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The settings of a profile's plug-ins ({@code pluginConfig}).
 *
 * @param strategy of {@code NodeResourcesFit}
 * @param ignoredResources extended resources, and groups of them, that it leaves to others
 * @param balanced the resources that {@code NodeResourcesBalancedAllocation} looks at
 * @param spread default constraints; null for upstream's own
 * @param addedAffinity holds for every Pod of the profile, beside its own; null for none
 * @param neighbours of {@code InterPodAffinity}
 * @param candidates of {@code DefaultPreemption}
 */
public record PluginArgs(
        ScoringStrategy strategy,
        Set<String> ignoredResources,
        Set<String> balanced,
        @Nullable List<DefaultSpreadConstraint> spread,
        @Nullable NodeAffinity addedAffinity,
        InterPodAffinityArgs neighbours,
        DefaultPreemptionArgs candidates) {

    /**
     * @param hardWeight how much a required affinity of a Pod that is there counts
     * @param ignoresPreferences whether preferences of Pods that are there do not count
     */
    public record InterPodAffinityArgs(int hardWeight, boolean ignoresPreferences) {}

    /** Preemption looks at that part of the Nodes, but at no fewer than so many. */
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

    static PluginArgs read(ConfigFields profile, ConfigErrors problems) {
        var given = new HashMap<String, ConfigFields>();
        profile.objects(
                "pluginConfig",
                entry -> {
                    var name = entry.text("name", "");
                    var args = entry.object("args");
                    if (!CONFIGURABLE.contains(name)) {
                        problems.add(
                                "%s: plugin \"%s\" takes no args".formatted(entry.place(), name));
                    } else if (args != null && given.put(name, args) != null) {
                        problems.duplicate(entry.place(), name);
                    }
                    return name;
                });
        return new ArgsReader(given, problems).args();
    }

    /** Reads the settings of each plug-in; those that are not given are upstream's. */
    private record ArgsReader(Map<String, ConfigFields> given, ConfigErrors problems) {

        private <T> T of(String plugin, Function<ConfigFields, T> read) {
            var fields = given.getOrDefault(plugin, ConfigFields.of(Map.of(), problems));
            fields.ignore("apiVersion", "kind");
            return fields.whole(read);
        }

        PluginArgs args() {
            var ignored = new HashSet<String>();
            var strategy =
                    of(
                            "NodeResourcesFit",
                            fit -> {
                                ignored.addAll(fit.texts("ignoredResources"));
                                fit.texts("ignoredResourceGroups")
                                        .forEach(group -> ignored.add(group + "/"));
                                return ScoringStrategy.read(fit, problems);
                            });
            var balanced =
                    of(
                            "NodeResourcesBalancedAllocation",
                            each -> ScoringStrategy.resources(each, problems).keySet());
            var neighbours =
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
                    of("PodTopologySpread", each -> DefaultSpreadConstraint.read(each, problems)),
                    of("NodeAffinity", this::affinity),
                    neighbours,
                    of("DefaultPreemption", this::candidates));
        }

        private String volumes(ConfigFields fields) {
            int seconds = fields.number("bindTimeoutSeconds", BIND_SECONDS);
            if (seconds != BIND_SECONDS) {
                problems.invalid(
                        fields.at("bindTimeoutSeconds"),
                        seconds,
                        "this scheduler always waits for " + BIND_SECONDS + " seconds");
            }
            return "";
        }

        private int number(ConfigFields fields, String name, int otherwise, int most) {
            int number = fields.number(name, otherwise);
            problems.range(
                    fields.at(name), number, 0, most, "not in valid range [0, %d]".formatted(most));
            return number;
        }

        private DefaultPreemptionArgs candidates(ConfigFields fields) {
            int percentage = number(fields, "minCandidateNodesPercentage", 10, 100);
            int absolute = number(fields, "minCandidateNodesAbsolute", 100, Integer.MAX_VALUE);
            if (percentage == 0 && absolute == 0) {
                problems.invalid(
                        fields.at("minCandidateNodesPercentage"),
                        0,
                        "cannot be zero at the same time as minCandidateNodesAbsolute");
            }
            return new DefaultPreemptionArgs(percentage, absolute);
        }

        private @Nullable NodeAffinity affinity(ConfigFields fields) {
            var added = fields.raw("addedAffinity");
            if (added == null) {
                return null;
            }
            try {
                return Serialization.unmarshal(Serialization.asJson(added), NodeAffinity.class);
            } catch (RuntimeException e) {
                problems.invalid(fields.at("addedAffinity"), added, String.valueOf(e.getMessage()));
                return null;
            }
        }
    }
}
