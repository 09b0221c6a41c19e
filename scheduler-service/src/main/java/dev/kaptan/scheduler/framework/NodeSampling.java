package dev.kaptan.scheduler.framework;

/**
 * Decides how many feasible Nodes to find before scoring (upstream's {@code
 * percentageOfNodesToScore}).
 *
 * @param percentage 1 to 100, or 0 for a share that shrinks from 50% to 5% as the cluster grows
 */
public record NodeSampling(int percentage) {

    public static final NodeSampling ADAPTIVE = new NodeSampling(0);

    private static final int MIN_FEASIBLE_NODES = 100;
    private static final int LOWEST_PERCENTAGE = 5;

    public NodeSampling {
        if (percentage < 0 || percentage > 100) {
            throw new IllegalArgumentException(
                    "percentage of Nodes to score must be within 0..100, is " + percentage);
        }
    }

    int feasibleNodesToFind(int nodes) {
        if (nodes < MIN_FEASIBLE_NODES || percentage == 100) {
            return nodes;
        }
        int share = percentage > 0 ? percentage : Math.max(LOWEST_PERCENTAGE, 50 - nodes / 125);
        return Math.max(MIN_FEASIBLE_NODES, (int) ((long) nodes * share / 100));
    }
}
