package dev.kaptan.scheduler.config;

import java.util.ArrayList;
import java.util.HashSet;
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
 * @param choices the profile's own settings by extension point, which also apply to added plugins
 */
public record ProfilePlugins(
        Set<String> filters,
        Map<String, Integer> scores,
        boolean preemption,
        Map<String, PluginSet> choices) {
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
    public static final ProfilePlugins DEFAULT = merge(Map.of());

    public ProfilePlugins {
        filters = Set.copyOf(filters);
        scores = Map.copyOf(scores);
        choices = Map.copyOf(choices);
    }

    /** Returns the names that an added plugin cannot have. */
    public static Set<String> builtInNames() {
        var names = new HashSet<>(STANDARD.keySet());
        names.add("NodeReady");
        return names;
    }

    /** Returns whether an added plugin runs at an extension point. It is one of the defaults. */
    public boolean enablesAdded(String point, String name) {
        return added(point, name, 1).containsKey(name);
    }

    /** Returns the profile's weight for an added score plugin, or else the plugin's own. */
    public int weightOfAdded(String name, int own) {
        return added("score", name, own).getOrDefault(name, own);
    }

    private Map<String, Integer> added(String point, String name, int weight) {
        return applyPluginSet(
                applyPluginSet(Map.of(name, weight), choices, "multiPoint"), choices, point);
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

    record Plugin(String name, int weight) {
        /** Returns the weight, or 1 if none is set, as upstream does. */
        int weightOrOne() {
            return Math.max(1, weight);
        }
    }

    /** The plugins that a profile enables and disables at one extension point. */
    record PluginSet(List<Plugin> enabled, Set<String> disabled) {
        static final PluginSet NONE = new PluginSet(List.of(), Set.of());

        boolean disables(String name) {
            return disabled.contains(ALL) || disabled.contains(name);
        }
    }

    /**
     * Reads the {@code plugins} field of a profile.
     *
     * @param added the names of the added plugins
     */
    static ProfilePlugins read(
            ConfigObjectReader profile, Set<String> added, ConfigErrors configErrors) {
        var plugins = profile.object("plugins");
        return plugins == null
                ? DEFAULT
                : plugins.readStrictly(points -> readPoints(points, added, configErrors));
    }

    private static ProfilePlugins readPoints(
            ConfigObjectReader points, Set<String> added, ConfigErrors configErrors) {
        var choices = new LinkedHashMap<String, PluginSet>();
        for (var point : EXTENSION_POINTS) {
            var set = points.object(point);
            if (set != null) {
                choices.put(point, set.readStrictly(fields -> choice(fields, added, configErrors)));
            }
        }
        return merge(choices);
    }

    private static PluginSet choice(
            ConfigObjectReader set, Set<String> added, ConfigErrors configErrors) {
        var enabled = set.objects("enabled", plugin -> knownPlugin(plugin, added, configErrors));
        var disabled = set.objects("disabled", ProfilePlugins::plugin);
        return new PluginSet(
                enabled, Set.copyOf(disabled.stream().map(Plugin::name).distinct().toList()));
    }

    private static Plugin plugin(ConfigObjectReader fields) {
        return new Plugin(fields.text("name", ""), fields.number("weight", 0));
    }

    private static Plugin knownPlugin(
            ConfigObjectReader fields, Set<String> added, ConfigErrors configErrors) {
        var plugin = plugin(fields);
        if (!STANDARD.containsKey(plugin.name()) && !added.contains(plugin.name())) {
            configErrors.add(
                    "%s: plugin \"%s\" does not exist".formatted(fields.path(), plugin.name()));
        }
        return plugin;
    }

    /**
     * Merges the plugin sets. An extension point overrides {@code multiPoint}, which overrides the
     * defaults.
     */
    private static ProfilePlugins merge(Map<String, PluginSet> choices) {
        var base = applyPluginSet(STANDARD, choices, "multiPoint");
        var filters = new ArrayList<>(applyPluginSet(base, choices, "filter").keySet());
        filters.removeAll(NON_FILTERING);
        var scores = applyPluginSet(base, choices, "score");
        scores.keySet().retainAll(SCORING);
        return new ProfilePlugins(
                Set.copyOf(filters),
                scores,
                applyPluginSet(base, choices, "postFilter").containsKey(PREEMPTION),
                choices);
    }

    private static Map<String, Integer> applyPluginSet(
            Map<String, Integer> base, Map<String, PluginSet> choices, String point) {
        var pluginSet = choices.getOrDefault(point, PluginSet.NONE);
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
