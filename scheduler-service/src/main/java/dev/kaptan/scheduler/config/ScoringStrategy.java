package dev.kaptan.scheduler.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The scoring strategy of {@code NodeResourcesFit}.
 *
 * @param weights the weight of each scored resource, by name
 * @param shape the function from utilization in percent to a score from 0 to 10, for {@code
 *     RequestedToCapacityRatio}
 */
public record ScoringStrategy(
        Type type, Map<String, Integer> weights, List<UtilizationShapePoint> shape) {
    private static final List<String> TYPES =
            List.of("LeastAllocated", "MostAllocated", "RequestedToCapacityRatio");

    private static final Map<String, Integer> DEFAULT_WEIGHTS = Map.of("cpu", 1, "memory", 1);

    /** Upstream's default. */
    public static final ScoringStrategy DEFAULT =
            new ScoringStrategy(Type.LEAST_ALLOCATED, DEFAULT_WEIGHTS, List.of());

    /** The strategy types that upstream defines. */
    public enum Type {
        LEAST_ALLOCATED,
        MOST_ALLOCATED,
        REQUESTED_TO_CAPACITY_RATIO
    }

    /** A point of the piecewise linear scoring function. */
    public record UtilizationShapePoint(int utilization, int score) {}

    public ScoringStrategy {
        weights = Map.copyOf(weights);
        shape = List.copyOf(shape);
    }

    static ScoringStrategy read(ConfigObjectReader args, ConfigErrors configErrors) {
        var strategy = args.object("scoringStrategy");
        return strategy == null
                ? DEFAULT
                : strategy.readStrictly(fields -> strategy(fields, configErrors));
    }

    private static ScoringStrategy strategy(ConfigObjectReader fields, ConfigErrors configErrors) {
        var name = fields.text("type", "");
        if (!TYPES.contains(name)) {
            configErrors.notSupported(fields.pathOf("type"), name, TYPES);
        }
        var type = Type.values()[Math.max(0, TYPES.indexOf(name))];
        var weights = resources(fields, configErrors);
        var ratio = fields.object("requestedToCapacityRatio");
        if (type != Type.REQUESTED_TO_CAPACITY_RATIO && ratio != null) {
            configErrors.add(
                    fields.pathOf("requestedToCapacityRatio")
                            + ": Forbidden: must be nil when type is not RequestedToCapacityRatio");
        }
        if (type == Type.REQUESTED_TO_CAPACITY_RATIO && ratio == null) {
            configErrors.required(
                    fields.pathOf("requestedToCapacityRatio"),
                    "must be specified when type is RequestedToCapacityRatio");
        }
        var shape =
                ratio == null
                        ? List.<UtilizationShapePoint>of()
                        : ratio.readStrictly(each -> shape(each, configErrors));
        return new ScoringStrategy(type, weights, shape);
    }

    /**
     * Reads the resource weights. A weight defaults to 1, and the resources default to CPU and
     * memory.
     */
    static Map<String, Integer> resources(ConfigObjectReader fields, ConfigErrors configErrors) {
        var weights = new LinkedHashMap<String, Integer>();
        fields.objects(
                "resources",
                each -> {
                    var name = each.text("name", "");
                    int weight = each.number("weight", 0);
                    configErrors.range(
                            each.pathOf("weight"),
                            weight,
                            0,
                            100,
                            "resource weight of %s not in valid range (0, 100]".formatted(name));
                    return weights.put(name, Math.max(1, weight));
                });
        return weights.isEmpty() ? DEFAULT_WEIGHTS : weights;
    }

    private static List<UtilizationShapePoint> shape(
            ConfigObjectReader ratio, ConfigErrors configErrors) {
        var shape =
                ratio.objects(
                        "shape",
                        each -> {
                            int utilization = each.number("utilization", 0);
                            int score = each.number("score", 0);
                            configErrors.range(
                                    each.pathOf("utilization"),
                                    utilization,
                                    0,
                                    100,
                                    "not in valid range [0, 100]");
                            configErrors.range(
                                    each.pathOf("score"),
                                    score,
                                    0,
                                    10,
                                    "not in valid range [0, 10]");
                            return new UtilizationShapePoint(utilization, score);
                        });
        if (shape.isEmpty()) {
            configErrors.required(ratio.pathOf("shape"), "at least one point must be specified");
        }
        for (int i = 1; i < shape.size(); i++) {
            if (shape.get(i - 1).utilization() >= shape.get(i).utilization()) {
                configErrors.invalid(
                        ratio.pathOf("shape") + "[" + i + "].utilization",
                        shape.get(i).utilization(),
                        "values must be sorted in increasing order");
                break;
            }
        }
        return shape;
    }
}
