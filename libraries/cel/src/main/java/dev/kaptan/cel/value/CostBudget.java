package dev.kaptan.cel.value;

/**
 * What one evaluation has cost and may cost. Costs are upstream's units of about 50 ns. Work counts
 * the elements and characters that are touched where upstream charges one unit for all of them; it
 * has a limit of its own, so that no expression holds a thread for long. For one thread.
 */
public final class CostBudget {

    private static final long MOST_WORK = 50_000_000;

    private final long limit;
    private long cost;
    private long work;

    public CostBudget(long limit) {
        this.limit = limit;
    }

    /** The units spent so far. */
    public long cost() {
        return cost;
    }

    /**
     * Spends units.
     *
     * @throws CostExceededException if there are not so many left
     */
    public void charge(long units) {
        cost += units;
        if (cost > limit || cost < 0) {
            throw new CostExceededException();
        }
    }

    /** Notes that so many elements or characters are about to be touched. */
    public void work(long steps) {
        work += steps;
        if (work > MOST_WORK || work < 0) {
            throw new CostExceededException();
        }
    }
}
