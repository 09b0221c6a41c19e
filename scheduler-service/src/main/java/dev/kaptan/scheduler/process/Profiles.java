package dev.kaptan.scheduler.process;

import dev.kaptan.scheduler.config.DefaultSpread;
import dev.kaptan.scheduler.config.PluginArgs;
import dev.kaptan.scheduler.config.SchedulerConfig;
import dev.kaptan.scheduler.config.ScoringStrategy;
import dev.kaptan.scheduler.device.DeviceLookup;
import dev.kaptan.scheduler.framework.BudgetLookup;
import dev.kaptan.scheduler.framework.Extender;
import dev.kaptan.scheduler.framework.Filter;
import dev.kaptan.scheduler.framework.Placement;
import dev.kaptan.scheduler.framework.Preemption;
import dev.kaptan.scheduler.framework.Profile;
import dev.kaptan.scheduler.framework.Sampling;
import dev.kaptan.scheduler.framework.Score;
import dev.kaptan.scheduler.framework.SiblingLookup;
import dev.kaptan.scheduler.framework.Weighted;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.plugins.AddedAffinity;
import dev.kaptan.scheduler.plugins.BalancedResources;
import dev.kaptan.scheduler.plugins.DefaultSpreads;
import dev.kaptan.scheduler.plugins.NodeResourcesFit;
import dev.kaptan.scheduler.plugins.OwnerSpread;
import dev.kaptan.scheduler.plugins.PreferredNeighbours;
import dev.kaptan.scheduler.plugins.PreferredNodeAffinity;
import dev.kaptan.scheduler.plugins.ResourceStrategy;
import dev.kaptan.scheduler.plugins.StandardPlugins;
import dev.kaptan.scheduler.reader.NodeSelectors;
import dev.kaptan.scheduler.volume.DriverLimits;
import dev.kaptan.scheduler.volume.VolumeLookup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** Makes profiles of what a configuration says about them. */
final class Profiles {
    /** Goes with the taints that it looks ahead to. */
    private static final String READY = "NodeReady";

    private final VolumeLookup volumes;
    private final DriverLimits limits;
    private final DeviceLookup devices;
    private final BudgetLookup budgets;
    private final SiblingLookup siblings;
    private final List<? extends Extender> extenders;

    Profiles(
            VolumeLookup volumes,
            DriverLimits limits,
            DeviceLookup devices,
            BudgetLookup budgets,
            SiblingLookup siblings,
            List<? extends Extender> extenders) {
        this.volumes = volumes;
        this.limits = limits;
        this.devices = devices;
        this.budgets = budgets;
        this.siblings = siblings;
        this.extenders = extenders;
    }

    /** By the names that Pods carry. */
    Map<String, Profile> of(SchedulerConfig config) {
        var profiles = new LinkedHashMap<String, Profile>();
        config.profiles()
                .forEach(each ->
                        profiles.put(
                                each.schedulerName(),
                                profile(each, config.ignoredResources(each))));
        return profiles;
    }

    private Profile profile(SchedulerConfig.Profile config, Set<String> ignoredResources) {
        var filters = filters(config, ignoredResources);
        var placement =
                new Placement(
                        filters,
                        scores(config),
                        List.copyOf(extenders),
                        new Sampling(config.percentageOfNodesToScore()),
                        new SplittableRandom());
        var candidates = config.args().candidates();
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
        return new Profile(placement, preemption, defaults(config));
    }

    private UnaryOperator<PodInfo> defaults(SchedulerConfig.Profile config) {
        List<DefaultSpread> spread = config.args().spread();
        return spread == null || spread.isEmpty()
                ? UnaryOperator.identity()
                : new DefaultSpreads(spread, siblings);
    }

    private List<Filter> filters(SchedulerConfig.Profile config, Set<String> ignoredResources) {
        var enabled = config.plugins().filters();
        var filters = new ArrayList<Filter>();
        for (Filter filter : StandardPlugins.filters(volumes, limits, devices)) {
            var name = filter.name().equals(READY) ? "TaintToleration" : filter.name();
            if (enabled.contains(name)) {
                filters.add(
                        filter instanceof NodeResourcesFit
                                ? new NodeResourcesFit(ignoredResources)
                                : filter);
            }
        }
        var added = NodeSelectors.required(config.args().addedAffinity());
        if (added != null && enabled.contains("NodeAffinity")) {
            filters.add(new AddedAffinity(added));
        }
        return filters;
    }

    private static List<Score> scores(SchedulerConfig.Profile config) {
        var weights = config.plugins().scores();
        return StandardPlugins.scores().stream()
                .filter(score -> weights.containsKey(score.name()))
                .filter(score -> !isReplaced(score, config.args()))
                .map(score -> configured(score, config.args()))
                .<Score>map(score -> new Weighted(score, weights.getOrDefault(score.name(), 1)))
                .toList();
    }

    /** A list of default constraints takes the place of those that every cluster has. */
    private static boolean isReplaced(Score score, PluginArgs args) {
        return args.spread() != null && score instanceof OwnerSpread;
    }

    private static Score configured(Score score, PluginArgs args) {
        return switch (score.name()) {
            case "NodeResourcesFit" ->
                    args.strategy().equals(ScoringStrategy.DEFAULT)
                            ? score
                            : new ResourceStrategy(args.strategy());
            case "NodeResourcesBalancedAllocation" ->
                    args.balanced().equals(PluginArgs.DEFAULT.balanced())
                            ? score
                            : new BalancedResources(args.balanced());
            case "NodeAffinity" ->
                    new PreferredNodeAffinity(NodeSelectors.preferred(args.addedAffinity()));
            case "InterPodAffinity" ->
                    new PreferredNeighbours(
                            args.neighbours().hardWeight(), args.neighbours().ignoresPreferences());
            default -> score;
        };
    }
}
