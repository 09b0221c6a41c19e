package dev.kaptan.cel.value;

/**
 * Tracks and limits the cost of one CEL evaluation, in upstream's units of about 50 ns. A second
 * limit applies to "work", the number of elements and characters processed, because upstream's cost
 * is constant for some slow operations. Not thread-safe.
 */
public final class CostBudget {

    private static final long MAX_WORK = 50_000_000;

    private final long limit;
    private long cost;
    private long work;

    public CostBudget(long limit) {
        this.limit = limit;
    }

    /** Returns the cost so far. */
    public long cost() {
        return cost;
    }

    /**
     * Charges cost units.
     *
     * @throws CostExceededException if the limit is exceeded
     */
    public void charge(long units) {
        cost += units;
        if (cost > limit || cost < 0) {
            throw new CostExceededException();
        }
    }

    /**
     * Charges for elements or characters about to be processed.
     *
     * @throws CostExceededException if the work limit is exceeded
     */
    public void chargeWork(long steps) {
        work += steps;
        if (work > MAX_WORK || work < 0) {
            throw new CostExceededException();
        }
    }
}
