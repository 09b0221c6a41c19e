package dev.kaptan.scheduler.model;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A Pod's scheduling and lifecycle state.
 *
 * @param nodeName its Node, or null if unbound
 * @param gates the names of its scheduling gates, which block scheduling
 * @param unschedulableMessage the message of its {@code PodScheduled=False} condition, if any
 * @param generation its {@code metadata.generation}, which conditions report as observed
 */
public record PodSchedulingState(
        @Nullable String nodeName,
        boolean terminating,
        boolean finished,
        List<String> gates,
        @Nullable String unschedulableMessage,
        long generation) {

    public static final PodSchedulingState NEW =
            new PodSchedulingState(null, false, false, List.of(), null, 1);

    public PodSchedulingState {
        gates = List.copyOf(gates);
    }
}
