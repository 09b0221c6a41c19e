package dev.kaptan.junit;

/**
 * What a cluster is made of.
 *
 * @param nodes how many simulated nodes it has, {@code node-1} and so on; 0 leaves Pods pending
 * @param rbac whether roles decide what users may do; without, every user is an administrator
 */
public record KaptanOptions(int nodes, boolean rbac) {
    /** One node, roles that decide. */
    public static final KaptanOptions STANDARD = new KaptanOptions(1, true);

    private static final int MOST_NODES = 1000;

    /** Refuses a number of nodes that is negative or over a thousand. */
    public KaptanOptions {
        if (nodes < 0 || nodes > MOST_NODES) {
            throw new IllegalArgumentException("nodes must be 0 to 1000, not " + nodes);
        }
    }
}
