package dev.kaptan.scheduler.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What {@code NodeResourcesFit} prefers.
 *
 * @param weights of the resources that count, by their names
 * @param shape of the function from the percentage in use to a score from 0 to 10, for {@code
 *     RequestedToCapacityRatio}
 */
public record ScoringStrategy(Type type, Map<String, Integer> weights, List<UtilizationShapePoint> shape) {
    private static final List<String> TYPES =
            List.of("LeastAllocated", "MostAllocated", "RequestedToCapacityRatio");

    private static final Map<String, Integer> DEFAULT_WEIGHTS = Map.of("cpu", 1, "memory", 1);

    /** Upstream's default. */
    public static final ScoringStrategy DEFAULT =
            new ScoringStrategy(Type.LEAST_ALLOCATED, DEFAULT_WEIGHTS, List.of());

    /** Upstream's three. */
    public enum Type {
        LEAST_ALLOCATED,
        MOST_ALLOCATED,
        REQUESTED_TO_CAPACITY_RATIO
    }

    /** A corner of the function. */
    public record UtilizationShapePoint(int utilization, int score) {}

    public ScoringStrategy {
        weights = Map.copyOf(weights);
        shape = List.copyOf(shape);
    }

    static ScoringStrategy read(ConfigFields args, ConfigErrors problems) {
        var strategy = args.object("scoringStrategy");
        return strategy == null ? DEFAULT : strategy.whole(fields -> strategy(fields, problems));
    }

    private static ScoringStrategy strategy(ConfigFields fields, ConfigErrors problems) {
        var name = fields.text("type", "");
        if (!TYPES.contains(name)) {
            problems.notSupported(fields.at("type"), name, TYPES);
        }
        var type = Type.values()[Math.max(0, TYPES.indexOf(name))];
        var weights = resources(fields, problems);
        var ratio = fields.object("requestedToCapacityRatio");
        if (type != Type.REQUESTED_TO_CAPACITY_RATIO && ratio != null) {
            problems.add(
                    fields.at("requestedToCapacityRatio")
                            + ": Forbidden: must be nil when type is not RequestedToCapacityRatio");
        }
        if (type == Type.REQUESTED_TO_CAPACITY_RATIO && ratio == null) {
            problems.required(
                    fields.at("requestedToCapacityRatio"),
                    "must be specified when type is RequestedToCapacityRatio");
        }
        var shape = ratio == null ? List.<UtilizationShapePoint>of() : ratio.whole(each -> shape(each, problems));
        return new ScoringStrategy(type, weights, shape);
    }

    /** Those without a weight count once; without any, CPU and memory do. */
    static Map<String, Integer> resources(ConfigFields fields, ConfigErrors problems) {
        var weights = new LinkedHashMap<String, Integer>();
        fields.objects(
                "resources",
                each -> {
                    var name = each.text("name", "");
                    int weight = each.number("weight", 0);
                    problems.range(
                            each.at("weight"),
                            weight,
                            0,
                            100,
                            "resource weight of %s not in valid range (0, 100]".formatted(name));
                    return weights.put(name, Math.max(1, weight));
                });
        return weights.isEmpty() ? DEFAULT_WEIGHTS : weights;
    }

    private static List<UtilizationShapePoint> shape(ConfigFields ratio, ConfigErrors problems) {
        var shape =
                ratio.objects(
                        "shape",
                        each -> {
                            int utilization = each.number("utilization", 0);
                            int score = each.number("score", 0);
                            problems.range(
                                    each.at("utilization"),
                                    utilization,
                                    0,
                                    100,
                                    "not in valid range [0, 100]");
                            problems.range(
                                    each.at("score"), score, 0, 10, "not in valid range [0, 10]");
                            return new UtilizationShapePoint(utilization, score);
                        });
        if (shape.isEmpty()) {
            problems.required(ratio.at("shape"), "at least one point must be specified");
        }
        for (int i = 1; i < shape.size(); i++) {
            if (shape.get(i - 1).utilization() >= shape.get(i).utilization()) {
                problems.invalid(
                        ratio.at("shape") + "[" + i + "].utilization",
                        shape.get(i).utilization(),
                        "values must be sorted in increasing order");
                break;
            }
        }
        return shape;
    }
}
