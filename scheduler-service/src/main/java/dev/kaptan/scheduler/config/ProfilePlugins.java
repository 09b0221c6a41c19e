package dev.kaptan.scheduler.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The enabled plugins of a profile, by their upstream names.
 *
 * @param filters the filter plugins
 * @param scores the weight of each score plugin
 * @param preemption whether lower-priority Pods can be preempted
 */
public record ProfilePlugins(Set<String> filters, Map<String, Integer> scores, boolean preemption) {
    private static final String ALL = "*";
    private static final String PREEMPTION = "DefaultPreemption";
    private static final List<String> EXTENSION_POINTS =
            List.of(
                    "preEnqueue",
                    "queueSort",
                    "preFilter",
                    "filter",
                    "postFilter",
                    "preScore",
                    "score",
                    "reserve",
                    "permit",
                    "preBind",
                    "bind",
                    "postBind",
                    "multiPoint");

    /**
     * The default plugins with their score weights. The weight is 0 for plugins that do not score.
     */
    private static final Map<String, Integer> STANDARD = standard();

    private static final Set<String> SCORING =
            Set.of(
                    "TaintToleration",
                    "NodeAffinity",
                    "NodeResourcesFit",
                    "PodTopologySpread",
                    "InterPodAffinity",
                    "NodeResourcesBalancedAllocation",
                    "ImageLocality");

    private static final Set<String> NON_FILTERING =
            Set.of(
                    "NodeResourcesBalancedAllocation",
                    "ImageLocality",
                    "PrioritySort",
                    "SchedulingGates",
                    "DefaultBinder",
                    PREEMPTION);

    /** The plugins of a profile that configures none. */
    public static final ProfilePlugins DEFAULT =
            merge(PluginSet.NONE, PluginSet.NONE, PluginSet.NONE, PluginSet.NONE);

    public ProfilePlugins {
        filters = Set.copyOf(filters);
        scores = Map.copyOf(scores);
    }

    private static Map<String, Integer> standard() {
        var standard = new LinkedHashMap<String, Integer>();
        for (var name :
                List.of(
                        "SchedulingGates",
                        "PrioritySort",
                        "NodeUnschedulable",
                        "NodeName",
                        "NodePorts",
                        "VolumeRestrictions",
                        "NodeVolumeLimits",
                        "VolumeBinding",
                        "VolumeZone",
                        "DynamicResources",
                        "NodeDeclaredFeatures",
                        PREEMPTION,
                        "DefaultBinder")) {
            standard.put(name, 0);
        }
        standard.put("TaintToleration", 3);
        standard.put("NodeAffinity", 2);
        standard.put("PodTopologySpread", 2);
        standard.put("InterPodAffinity", 2);
        standard.put("NodeResourcesFit", 1);
        standard.put("NodeResourcesBalancedAllocation", 1);
        standard.put("ImageLocality", 1);
        return standard;
    }

    private record Plugin(String name, int weight) {
        /** Returns the weight, or 1 if none is set, as upstream does. */
        int weightOrOne() {
            return Math.max(1, weight);
        }
    }

    /** The plugins that a profile enables and disables at one extension point. */
    private record PluginSet(List<Plugin> enabled, Set<String> disabled) {
        static final PluginSet NONE = new PluginSet(List.of(), Set.of());

        boolean disables(String name) {
            return disabled.contains(ALL) || disabled.contains(name);
        }
    }

    /** Reads the {@code plugins} field of a profile. */
    static ProfilePlugins read(ConfigObjectReader profile, ConfigErrors configErrors) {
        var plugins = profile.object("plugins");
        return plugins == null
                ? DEFAULT
                : plugins.readStrictly(points -> readPoints(points, configErrors));
    }

    private static ProfilePlugins readPoints(ConfigObjectReader points, ConfigErrors configErrors) {
        var choices = new LinkedHashMap<String, PluginSet>();
        for (var point : EXTENSION_POINTS) {
            var set = points.object(point);
            choices.put(
                    point,
                    set == null
                            ? PluginSet.NONE
                            : set.readStrictly(fields -> choice(fields, configErrors)));
        }
        return merge(
                choices.getOrDefault("multiPoint", PluginSet.NONE),
                choices.getOrDefault("filter", PluginSet.NONE),
                choices.getOrDefault("score", PluginSet.NONE),
                choices.getOrDefault("postFilter", PluginSet.NONE));
    }

    private static PluginSet choice(ConfigObjectReader set, ConfigErrors configErrors) {
        var enabled = set.objects("enabled", plugin -> knownPlugin(plugin, configErrors));
        var disabled = set.objects("disabled", ProfilePlugins::plugin);
        return new PluginSet(
                enabled, Set.copyOf(disabled.stream().map(Plugin::name).distinct().toList()));
    }

    private static Plugin plugin(ConfigObjectReader fields) {
        return new Plugin(fields.text("name", ""), fields.number("weight", 0));
    }

    private static Plugin knownPlugin(ConfigObjectReader fields, ConfigErrors configErrors) {
        var plugin = plugin(fields);
        if (!STANDARD.containsKey(plugin.name())) {
            configErrors.add(
                    "%s: plugin \"%s\" does not exist".formatted(fields.path(), plugin.name()));
        }
        return plugin;
    }

    /**
     * Merges the plugin sets. An extension point overrides {@code multiPoint}, which overrides the
     * defaults.
     */
    private static ProfilePlugins merge(
            PluginSet all, PluginSet filter, PluginSet score, PluginSet postFilter) {
        var base = new LinkedHashMap<String, Integer>();
        if (!all.disabled().contains(ALL)) {
            base.putAll(STANDARD);
            base.keySet().removeAll(all.disabled());
        }
        all.enabled().forEach(plugin -> base.put(plugin.name(), plugin.weightOrOne()));
        var filters = new ArrayList<>(applyPluginSet(base, filter).keySet());
        filters.removeAll(NON_FILTERING);
        var scores = applyPluginSet(base, score);
        scores.keySet().retainAll(SCORING);
        return new ProfilePlugins(
                Set.copyOf(filters),
                scores,
                applyPluginSet(base, postFilter).containsKey(PREEMPTION));
    }

    private static Map<String, Integer> applyPluginSet(
            Map<String, Integer> base, PluginSet pluginSet) {
        var there = new LinkedHashMap<String, Integer>();
        base.forEach((name, weight) -> {
            if (!pluginSet.disables(name)) {
                there.put(name, weight);
            }
        });
        pluginSet.enabled().forEach(plugin -> there.put(plugin.name(), plugin.weightOrOne()));
        return there;
    }
}
