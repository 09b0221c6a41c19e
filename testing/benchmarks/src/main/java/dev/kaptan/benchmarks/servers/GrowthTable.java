package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * A {@link TargetTable} for work at a usual size and at ten times that. A second table says how
 * much each result has grown.
 */
final class GrowthTable {

    private static final int FACTOR = 10;
    private static final Target GROWTH = Target.atMost(12);

    /** Work of a given size on a new cluster. */
    interface Workload<T> {
        T run(RunningCluster cluster, int size) throws IOException, InterruptedException;
    }

    /** The results at a size, and at ten times that. */
    record Results<T>(int size, AlternatingRounds<T> usual, AlternatingRounds<T> large) {

        static <T> Results<T> of(ControlPlanes planes, int size, Workload<T> workload)
                throws IOException, InterruptedException {
            int large = FACTOR * size;
            return new Results<>(
                    size,
                    planes.onNewClusters("size " + size, cluster -> workload.run(cluster, size)),
                    planes.onNewClusters("size " + large, cluster -> workload.run(cluster, large)));
        }

        /**
         * Returns a metric of each side, and as a last side, another of the first side's rounds.
         */
        Results<Double> beside(Function<T, Double> metric, Function<T, Double> plainTool) {
            Function<AlternatingRounds<T>, AlternatingRounds<Double>> split =
                    rounds -> {
                        var sides = new ArrayList<List<Double>>();
                        rounds.byServer()
                                .forEach(side -> sides.add(side.stream().map(metric).toList()));
                        sides.add(rounds.own().stream().map(plainTool).toList());
                        return new AlternatingRounds<>(sides);
                    };
            return new Results<>(size, split.apply(usual), split.apply(large));
        }
    }

    private final TargetTable table;
    private final BenchmarkReport growth;

    /** Compares each side with the last one. */
    GrowthTable(List<Side> sides) {
        this(sides, sides.getLast().title());
    }

    private GrowthTable(List<Side> sides, String last) {
        table = new TargetTable(sides, last);
        var columns = new ArrayList<>(List.of("Growth at ten times the size"));
        sides.subList(0, sides.size() - 1).forEach(side -> columns.add(side.title()));
        columns.addAll(List.of(last, "Target"));
        growth = BenchmarkReport.of(columns.toArray(String[]::new));
        table.report().addTable(growth);
    }

    /** Compares each side with a plain tool, for the results of {@link Results#beside}. */
    static GrowthTable beside(String tool, List<Side> sides) {
        var all = new ArrayList<>(sides);
        all.add(Side.KUBERNETES);
        return new GrowthTable(all, tool);
    }

    /**
     * Adds the rows of a measurement in seconds.
     *
     * @param unit what the size counts
     * @param target that of the first side at the larger size
     */
    <T> void add(
            String what,
            String unit,
            Results<T> results,
            ToDoubleFunction<T> seconds,
            Target target) {
        table.add(title(what, results.size(), unit), results.usual(), seconds, 2, Target.NONE);
        table.add(title(what, FACTOR * results.size(), unit), results.large(), seconds, 2, target);
        var ratios = new ArrayList<MeasurementSample.Ratio>();
        for (int i = 0; i < results.usual().byServer().size(); i++) {
            ratios.add(
                    MeasurementSample.ratio(
                            results.large().byServer().get(i),
                            results.usual().byServer().get(i),
                            seconds));
        }
        var cells = new ArrayList<>(List.of(what));
        ratios.forEach(ratio -> cells.add(ratio.summary()));
        cells.add(GROWTH.verdict(ratios.getFirst().ofMedians()));
        growth.row(cells.toArray());
    }

    private static String title(String what, int size, String unit) {
        return String.format(Locale.ROOT, "%s, %,d %s, s", what, size, unit);
    }

    BenchmarkReport report() {
        return table.report();
    }

    /** A step whose time is measured. */
    interface Timed {
        void run() throws IOException, InterruptedException;
    }

    static double seconds(Timed step) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        step.run();
        return RunningCluster.secondsSince(begin);
    }
}
