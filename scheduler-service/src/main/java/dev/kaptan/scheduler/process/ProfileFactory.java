package dev.kaptan.scheduler.process;

import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.PermitPlugin;
import dev.kaptan.plugin.scheduler.ReservePlugin;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.scheduler.config.DefaultSpreadConstraint;
import dev.kaptan.scheduler.config.PluginArgs;
import dev.kaptan.scheduler.config.ProfilePlugins;
import dev.kaptan.scheduler.config.SchedulerConfig;
import dev.kaptan.scheduler.config.ScoringStrategy;
import dev.kaptan.scheduler.device.DeviceLookup;
import dev.kaptan.scheduler.framework.BindingPlugins;
import dev.kaptan.scheduler.framework.DefaultSelectorLookup;
import dev.kaptan.scheduler.framework.DisruptionBudgetLookup;
import dev.kaptan.scheduler.framework.Extender;
import dev.kaptan.scheduler.framework.GuardedPlugin;
import dev.kaptan.scheduler.framework.NodeSampling;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.framework.SchedulingAlgorithm;
import dev.kaptan.scheduler.framework.SchedulingProfile;
import dev.kaptan.scheduler.framework.WeightedScorePlugin;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.plugins.AddedNodeAffinity;
import dev.kaptan.scheduler.plugins.ConfigurableBalancedAllocation;
import dev.kaptan.scheduler.plugins.DefaultTopologySpreadScore;
import dev.kaptan.scheduler.plugins.InterPodAffinityScore;
import dev.kaptan.scheduler.plugins.NodeAffinityScore;
import dev.kaptan.scheduler.plugins.NodeResourcesFit;
import dev.kaptan.scheduler.plugins.ResourceAllocationScore;
import dev.kaptan.scheduler.plugins.SpreadConstraintDefaulter;
import dev.kaptan.scheduler.plugins.StandardPlugins;
import dev.kaptan.scheduler.reader.NodeAffinityReader;
import dev.kaptan.scheduler.volume.CsiVolumeLimitLookup;
import dev.kaptan.scheduler.volume.VolumeLookup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** Builds scheduling profiles from the configuration. */
final class ProfileFactory {
    /**
     * The name of Kaptan's own NodeReady filter. Profiles enable and disable it together with
     * TaintToleration.
     */
    private static final String READY = "NodeReady";

    private final VolumeLookup volumes;
    private final CsiVolumeLimitLookup limits;
    private final DeviceLookup devices;
    private final DisruptionBudgetLookup budgets;
    private final DefaultSelectorLookup siblings;
    private final List<? extends Extender> extenders;

    ProfileFactory(
            VolumeLookup volumes,
            CsiVolumeLimitLookup limits,
            DeviceLookup devices,
            DisruptionBudgetLookup budgets,
            DefaultSelectorLookup siblings,
            List<? extends Extender> extenders) {
        this.volumes = volumes;
        this.limits = limits;
        this.devices = devices;
        this.budgets = budgets;
        this.siblings = siblings;
        this.extenders = extenders;
    }

    /** Returns the profiles by scheduler name. */
    Map<String, SchedulingProfile> of(SchedulerConfig config, List<GuardedPlugin> added) {
        var profiles = new LinkedHashMap<String, SchedulingProfile>();
        config.profiles()
                .forEach(each ->
                        profiles.put(
                                each.schedulerName(),
                                profile(each, config.ignoredResources(each), added)));
        return profiles;
    }

    private SchedulingProfile profile(
            SchedulerConfig.Profile config,
            Set<String> ignoredResources,
            List<GuardedPlugin> added) {
        var plugins = config.plugins();
        var filters = filters(config, ignoredResources);
        filters.addAll(enabled(added, FilterPlugin.class, "filter", plugins));
        var scores = new ArrayList<>(scores(config));
        for (var each : enabled(added, ScorePlugin.class, "score", plugins)) {
            scores.add(
                    new WeightedScorePlugin(
                            each, plugins.weightOfAdded(each.name(), each.weight())));
        }
        var schedulingAlgorithm =
                new SchedulingAlgorithm(
                        filters,
                        scores,
                        List.copyOf(extenders),
                        new NodeSampling(config.percentageOfNodesToScore()),
                        new SplittableRandom());
        var candidates = config.args().preemptionArgs();
        var preemption =
                config.plugins().preemption()
                        ? new Preemption(
                                filters,
                                List.copyOf(extenders),
                                budgets,
                                candidates.percentage(),
                                candidates.absolute(),
                                new SplittableRandom())
                        : null;
        return new SchedulingProfile(
                schedulingAlgorithm,
                preemption,
                defaults(config),
                new BindingPlugins(
                        enabled(added, ReservePlugin.class, "reserve", plugins),
                        enabled(added, PermitPlugin.class, "permit", plugins),
                        enabled(added, BindPlugin.class, "bind", plugins)));
    }

    private static List<GuardedPlugin> enabled(
            List<GuardedPlugin> added,
            Class<? extends SchedulerPlugin> type,
            String point,
            ProfilePlugins profile) {
        return added.stream()
                .filter(each -> each.is(type) && profile.enablesAdded(point, each.name()))
                .toList();
    }

    private UnaryOperator<CachedPod> defaults(SchedulerConfig.Profile config) {
        List<DefaultSpreadConstraint> spread = config.args().spread();
        return spread == null || spread.isEmpty()
                ? UnaryOperator.identity()
                : new SpreadConstraintDefaulter(spread, siblings);
    }

    private List<FilterPlugin> filters(
            SchedulerConfig.Profile config, Set<String> ignoredResources) {
        var enabled = config.plugins().filters();
        var filters = new ArrayList<FilterPlugin>();
        for (FilterPlugin filter : StandardPlugins.filters(volumes, limits, devices)) {
            var name = filter.name().equals(READY) ? "TaintToleration" : filter.name();
            if (enabled.contains(name)) {
                filters.add(
                        filter instanceof NodeResourcesFit
                                ? new NodeResourcesFit(ignoredResources, devices)
                                : filter);
            }
        }
        var added = NodeAffinityReader.required(config.args().addedAffinity());
        if (added != null && enabled.contains("NodeAffinity")) {
            filters.add(new AddedNodeAffinity(added));
        }
        return filters;
    }

    private static List<ScorePlugin> scores(SchedulerConfig.Profile config) {
        var weights = config.plugins().scores();
        return StandardPlugins.scores().stream()
                .filter(score -> weights.containsKey(score.name()))
                .filter(score -> !isReplaced(score, config.args()))
                .map(score -> configured(score, config.args()))
                .<ScorePlugin>map(score ->
                        new WeightedScorePlugin(score, weights.getOrDefault(score.name(), 1)))
                .toList();
    }

    /**
     * Returns whether this is the built-in default spread plugin and the profile replaces it with
     * its own {@code defaultConstraints}.
     */
    private static boolean isReplaced(ScorePlugin score, PluginArgs args) {
        return args.spread() != null && score instanceof DefaultTopologySpreadScore;
    }

    private static ScorePlugin configured(ScorePlugin score, PluginArgs args) {
        return switch (score.name()) {
            case "NodeResourcesFit" ->
                    args.strategy().equals(ScoringStrategy.DEFAULT)
                            ? score
                            : new ResourceAllocationScore(args.strategy());
            case "NodeResourcesBalancedAllocation" ->
                    args.balanced().equals(PluginArgs.DEFAULT.balanced())
                            ? score
                            : new ConfigurableBalancedAllocation(args.balanced());
            case "NodeAffinity" ->
                    new NodeAffinityScore(NodeAffinityReader.preferred(args.addedAffinity()));
            case "InterPodAffinity" ->
                    new InterPodAffinityScore(
                            args.interPodAffinity().hardWeight(),
                            args.interPodAffinity().ignoresPreferences());
            default -> score;
        };
    }
}
