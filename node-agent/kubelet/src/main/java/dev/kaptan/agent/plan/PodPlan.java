package dev.kaptan.agent.plan;

import java.time.Instant;
import java.util.List;

/**
 * The actions to take for a Pod now.
 *
 * @param backedOff containers that are waiting for their backoff to expire
 * @param nextSync when to sync again if nothing changes earlier; {@link Instant#MAX} for never
 */
public record PodPlan(List<PodAction> steps, List<BackedOffContainer> backedOff, Instant nextSync) {

    /** A container whose start is delayed by its backoff. */
    public record BackedOffContainer(String container, RestartBackoff backOff, Instant until) {}

    public static final PodPlan EMPTY = new PodPlan(List.of(), List.of(), Instant.MAX);

    public PodPlan {
        steps = List.copyOf(steps);
        backedOff = List.copyOf(backedOff);
    }

    static PodPlan of(List<PodAction> steps) {
        return new PodPlan(steps, List.of(), Instant.MAX);
    }
}
