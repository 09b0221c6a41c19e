package dev.kaptan.junit;

/**
 * The options for starting a cluster with {@link Kaptan#start(KaptanOptions)}.
 *
 * <pre>{@code
 * try (var cluster = Kaptan.start(new KaptanOptions(3, true))) {
 *     cluster.loseNode("node-3");
 * }
 * }</pre>
 *
 * @param nodes the number of simulated nodes, from 0 to 1000, named {@code node-1} and so on; with
 *     0, Pods stay pending
 * @param rbac whether RBAC is enforced; if false, every user is an administrator
 */
public record KaptanOptions(int nodes, boolean rbac) {
    /** The default options: one node, with RBAC enforced. */
    public static final KaptanOptions STANDARD = new KaptanOptions(1, true);

    private static final int MAX_NODES = 1000;

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if {@code nodes} is negative or greater than 1000
     */
    public KaptanOptions {
        if (nodes < 0 || nodes > MAX_NODES) {
            throw new IllegalArgumentException("nodes must be 0 to 1000, not " + nodes);
        }
    }
}
