package dev.kaptan.robustness.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** The faults of one round. The same seed gives the same plan. */
public record FaultPlan(List<PlannedFault> steps) {

    private static final int MIN_MILLIS = 300;

    public FaultPlan {
        steps = List.copyOf(steps);
    }

    /**
     * One fault in the plan.
     *
     * @param after the fault-free delay before the fault starts
     * @param target the index of a member, or {@link PlannedFault#LEADER}
     */
    public record PlannedFault(Duration after, Fault fault, int target, Duration length) {
        /** The target that stands for whichever member is the leader when the fault starts. */
        public static final int LEADER = -1;
    }

    /** Plans consecutive faults for the given time. */
    public static FaultPlan random(
            SplittableRandom random, Set<Fault> faults, int members, Duration time) {
        var choice = List.copyOf(new java.util.TreeSet<>(faults));
        var steps = new ArrayList<PlannedFault>();
        for (long left = time.toMillis(); left > 0 && !choice.isEmpty(); ) {
            long after = MIN_MILLIS + random.nextLong(1_500);
            long length = MIN_MILLIS + random.nextLong(4_000);
            steps.add(
                    new PlannedFault(
                            Duration.ofMillis(after),
                            choice.get(random.nextInt(choice.size())),
                            random.nextBoolean() ? PlannedFault.LEADER : random.nextInt(members),
                            Duration.ofMillis(length)));
            left -= after + length;
        }
        return new FaultPlan(steps);
    }
}
