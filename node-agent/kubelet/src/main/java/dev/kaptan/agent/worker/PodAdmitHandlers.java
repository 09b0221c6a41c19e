package dev.kaptan.agent.worker;

import dev.kaptan.agent.admission.PodAdmitResult;
import dev.kaptan.agent.admission.PodAdmitResult.Rejected;
import dev.kaptan.agent.admission.PredicateAdmitHandler;
import dev.kaptan.agent.container.AppArmorValidator;
import dev.kaptan.agent.container.SysctlAllowlist;
import dev.kaptan.agent.plan.PodEviction;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs all of the node's admission checks for a new Pod. A Pod that has run before is never
 * rejected.
 */
public final class PodAdmitHandlers {
    private final SysctlAllowlist sysctls;
    private final AppArmorValidator appArmor;
    private final NodeEvictionState evictionState;
    private final BooleanSupplier shuttingDown;
    private final Function<Pod, PodAdmitResult> devices;
    private final PredicateAdmitHandler admitHandler;

    public PodAdmitHandlers(
            SysctlAllowlist sysctls,
            AppArmorValidator appArmor,
            NodeEvictionState evictionState,
            BooleanSupplier shuttingDown,
            Function<Pod, PodAdmitResult> devices,
            PredicateAdmitHandler admitHandler) {
        this.shuttingDown = shuttingDown;
        this.sysctls = sysctls;
        this.appArmor = appArmor;
        this.evictionState = evictionState;
        this.devices = devices;
        this.admitHandler = admitHandler;
    }

    PodAdmitResult admit(Pod pod) {
        if (admitHandler.isNew(pod)) {
            var unsafe = sysctls.rejectionMessage(pod);
            if (unsafe != null) {
                return new Rejected(SysctlAllowlist.REASON, unsafe);
            }
            var unconfined = appArmor.rejectionMessage(pod);
            if (unconfined != null) {
                return new Rejected(AppArmorValidator.REASON, unconfined);
            }
            var full = evictionState.rejectionMessage(pod);
            if (full != null) {
                return new Rejected(PodEviction.REASON, full);
            }
            if (shuttingDown.getAsBoolean()) {
                return new Rejected(
                        "NodeShutdown", "Pod was rejected as the node is shutting down.");
            }
            var allocated = devices.apply(pod);
            if (!(allocated instanceof PodAdmitResult.Admitted)) {
                return allocated;
            }
        }
        return admitHandler.admit(pod);
    }

    /** Drops the state of a Pod that has been fully removed. */
    void forget(String uid) {
        evictionState.forget(uid);
        admitHandler.forget(uid);
    }
}
