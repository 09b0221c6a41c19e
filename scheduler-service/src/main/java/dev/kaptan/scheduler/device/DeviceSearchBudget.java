package dev.kaptan.scheduler.device;

/**
 * Limits the work of the device search for one Pod, because some claims have too many combinations
 * to try. Work is counted in steps; one step is one device check (about 100 ns).
 */
final class DeviceSearchBudget {

    private static final long MAX_PER_POD = 2_000_000;
    private static final long MAX_PER_NODE = 200_000;

    /** How many CEL cost units (about 50 ns each) count as one step of the budget. */
    private static final long CEL_COST_PER_STEP = 2;

    private long left = MAX_PER_POD;
    private long leftOnNode;

    void nextNode() {
        leftOnNode = Math.min(left, MAX_PER_NODE);
    }

    /**
     * Consumes steps for device checks or equivalent work.
     *
     * @throws DeviceAllocationException if the budget was already exhausted
     */
    void consume(long count) {
        if (leftOnNode <= 0) {
            throw new DeviceAllocationException("timed out trying to allocate devices");
        }
        left -= count;
        leftOnNode -= count;
    }

    /** Charges the cost of a CEL evaluation. */
    void consumeCelCost(long cost) {
        left -= cost / CEL_COST_PER_STEP;
        leftOnNode -= cost / CEL_COST_PER_STEP;
    }
}
