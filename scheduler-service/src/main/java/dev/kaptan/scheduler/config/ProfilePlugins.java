package dev.kaptan.scheduler.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The plug-ins of a profile, by upstream's names.
 *
 * @param filters that say on which Nodes a Pod may run
 * @param scores weights of those that say which Node is best
 * @param preemption whether Pods of lower priority have to make room
 */
public record ProfilePlugins(Set<String> filters, Map<String, Integer> scores, boolean preemption) {
    private static final String ALL = "*";
    private static final String PREEMPTION = "DefaultPreemption";
    private static final List<String> POINTS =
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

    /** Those that are part of every profile, with their weights; 0 where that means nothing. */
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

    private static final Set<String> NEITHER =
            Set.of(
                    "NodeResourcesBalancedAllocation",
                    "ImageLocality",
                    "PrioritySort",
                    "SchedulingGates",
                    "DefaultBinder",
                    PREEMPTION);

    /** What a profile has that says nothing of its plug-ins. */
    public static final ProfilePlugins DEFAULT = merge(PluginSet.NONE, PluginSet.NONE, PluginSet.NONE, PluginSet.NONE);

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
        /** Upstream's answer to a plug-in that is enabled by name alone. */
        int weightOrOne() {
            return Math.max(1, weight);
        }
    }

    /** What a profile says of one extension point. */
    private record PluginSet(List<Plugin> enabled, Set<String> disabled) {
        static final PluginSet NONE = new PluginSet(List.of(), Set.of());

        boolean disables(String name) {
            return disabled.contains(ALL) || disabled.contains(name);
        }
    }

    /**
     * @param profile whose {@code plugins} are read
     */
    static ProfilePlugins read(ConfigFields profile, ConfigErrors problems) {
        var plugins = profile.object("plugins");
        return plugins == null ? DEFAULT : plugins.whole(points -> readPoints(points, problems));
    }

    private static ProfilePlugins readPoints(ConfigFields points, ConfigErrors problems) {
        var choices = new LinkedHashMap<String, PluginSet>();
        for (var point : POINTS) {
            var set = points.object(point);
            choices.put(
                    point,
                    set == null ? PluginSet.NONE : set.whole(fields -> choice(fields, problems)));
        }
        return merge(
                choices.getOrDefault("multiPoint", PluginSet.NONE),
                choices.getOrDefault("filter", PluginSet.NONE),
                choices.getOrDefault("score", PluginSet.NONE),
                choices.getOrDefault("postFilter", PluginSet.NONE));
    }

    private static PluginSet choice(ConfigFields set, ConfigErrors problems) {
        var enabled = set.objects("enabled", plugin -> known(plugin, problems));
        var disabled = set.objects("disabled", ProfilePlugins::plugin);
        return new PluginSet(
                enabled, Set.copyOf(disabled.stream().map(Plugin::name).distinct().toList()));
    }

    private static Plugin plugin(ConfigFields fields) {
        return new Plugin(fields.text("name", ""), fields.number("weight", 0));
    }

    private static Plugin known(ConfigFields fields, ConfigErrors problems) {
        var plugin = plugin(fields);
        if (!STANDARD.containsKey(plugin.name())) {
            problems.add(
                    "%s: plugin \"%s\" does not exist".formatted(fields.place(), plugin.name()));
        }
        return plugin;
    }

    /**
     * An extension point's own choice counts before {@code multiPoint}, and that before defaults.
     */
    private static ProfilePlugins merge(PluginSet all, PluginSet filter, PluginSet score, PluginSet postFilter) {
        var base = new LinkedHashMap<String, Integer>();
        if (!all.disabled().contains(ALL)) {
            base.putAll(STANDARD);
            base.keySet().removeAll(all.disabled());
        }
        all.enabled().forEach(plugin -> base.put(plugin.name(), plugin.weightOrOne()));
        var filters = new ArrayList<>(at(base, filter).keySet());
        filters.removeAll(NEITHER);
        var scores = at(base, score);
        scores.keySet().retainAll(SCORING);
        return new ProfilePlugins(
                Set.copyOf(filters), scores, at(base, postFilter).containsKey(PREEMPTION));
    }

    private static Map<String, Integer> at(Map<String, Integer> base, PluginSet choice) {
        var there = new LinkedHashMap<String, Integer>();
        base.forEach((name, weight) -> {
            if (!choice.disables(name)) {
                there.put(name, weight);
            }
        });
        choice.enabled().forEach(plugin -> there.put(plugin.name(), plugin.weightOrOne()));
        return there;
    }
}
