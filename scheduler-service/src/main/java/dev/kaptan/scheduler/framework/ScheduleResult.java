package dev.kaptan.scheduler.framework;

/** What comes of looking for a Node. */
public sealed interface ScheduleResult {

    /**
     * The Pod goes there.
     *
     * @param evaluated how many Nodes were looked at
     * @param feasible how many of them the Pod could have gone to
     */
    record Scheduled(String nodeName, int evaluated, int feasible) implements ScheduleResult {}

    /** No Node takes the Pod. */
    record Unschedulable(Diagnosis diagnosis) implements ScheduleResult {}
}
