package dev.kaptan.plugin.scheduler;

/**
 * Allows, rejects or delays the binding of a Pod, like upstream's {@code Permit}. A waiting Pod
 * keeps its place on the Node, and other Pods are scheduled meanwhile.
 *
 * <pre>{@code
 * public class InPairs implements PermitPlugin {
 *     private volatile Handle handle;
 *
 *     public void initialize(Handle handle) {
 *         this.handle = handle;
 *     }
 *
 *     public PermitResult permit(PodInfo pod, String nodeName) {
 *         List<WaitingPod> others = handle.waitingPods();
 *         others.forEach(WaitingPod::allow);
 *         return others.isEmpty()
 *                 ? new PermitResult.Wait(Duration.ofMinutes(1))
 *                 : PermitResult.ALLOWED;
 *     }
 * }
 * }</pre>
 */
@FunctionalInterface
public non-sealed interface PermitPlugin extends SchedulerPlugin {

    /** Decides about a Pod for which all reservations have been made. */
    PermitResult permit(PodInfo pod, String nodeName);
}
