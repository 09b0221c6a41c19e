package dev.kaptan.scheduler.device;

/**
 * Bounds how long one Pod may keep the scheduler looking for devices: some claims have more
 * combinations than can ever be tried. A step is a look at a device, some 100 ns.
 */
final class DeviceSearchBudget {

    private static final long MOST_OF_POD = 2_000_000;
    private static final long MOST_ON_NODE = 200_000;

    /** Of an expression, by upstream's units of about 50 ns. */
    private static final long COST_OF_STEP = 2;

    private long left = MOST_OF_POD;
    private long leftOnNode;

    void nextNode() {
        leftOnNode = Math.min(left, MOST_ON_NODE);
    }

    /**
     * So many devices are looked at, or as much else is done.
     * @throws DeviceAllocationException if there were too many before
     */
    void take(long looks) {
        if (leftOnNode <= 0) {
            throw new DeviceAllocationException("timed out trying to allocate devices");
        }
        left -= looks;
        leftOnNode -= looks;
    }

    /** An expression was evaluated, at that cost. */
    void spend(long cost) {
        left -= cost / COST_OF_STEP;
        leftOnNode -= cost / COST_OF_STEP;
    }
}
