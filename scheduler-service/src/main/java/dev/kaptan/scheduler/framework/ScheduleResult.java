package dev.kaptan.scheduler.framework;

/** The result of selecting a Node for a Pod. */
public sealed interface ScheduleResult {

    /**
     * A Node was selected.
     *
     * @param evaluated the number of Nodes evaluated
     * @param feasible the number of feasible Nodes among them
     */
    record Scheduled(String nodeName, int evaluated, int feasible) implements ScheduleResult {}

    /** The Pod fits on no Node. */
    record Unschedulable(Diagnosis diagnosis) implements ScheduleResult {}
}
