package dev.kaptan.agent.worker;

import dev.kaptan.agent.admission.PodAdmitResult;
import dev.kaptan.agent.admission.PodAdmitResult.Rejected;
import dev.kaptan.agent.admission.PredicateAdmitHandler;
import dev.kaptan.agent.container.AppArmorValidator;
import dev.kaptan.agent.container.SysctlAllowlist;
import dev.kaptan.agent.plan.PodEviction;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.function.BooleanSupplier;

/** Asks everything on the node that may refuse a new Pod. What ran before is never refused. */
public final class PodAdmitHandlers {
    private final SysctlAllowlist sysctls;
    private final AppArmorValidator appArmor;
    private final NodeEvictionState room;
    private final BooleanSupplier closing;
    private final PredicateAdmitHandler admissions;

    /**
     * @param closing whether the machine goes down
     */
    public PodAdmitHandlers(
            SysctlAllowlist sysctls,
            AppArmorValidator appArmor,
            NodeEvictionState room,
            BooleanSupplier closing,
            PredicateAdmitHandler admissions) {
        this.closing = closing;
        this.sysctls = sysctls;
        this.appArmor = appArmor;
        this.room = room;
        this.admissions = admissions;
    }

    PodAdmitResult ask(Pod pod) {
        if (admissions.isNew(pod)) {
            var unsafe = sysctls.refusal(pod);
            if (unsafe != null) {
                return new Rejected(SysctlAllowlist.REASON, unsafe);
            }
            var unconfined = appArmor.refusal(pod);
            if (unconfined != null) {
                return new Rejected(AppArmorValidator.REASON, unconfined);
            }
            var full = room.refusal(pod);
            if (full != null) {
                return new Rejected(PodEviction.REASON, full);
            }
            if (closing.getAsBoolean()) {
                return new Rejected(
                        "NodeShutdown", "Pod was rejected as the node is shutting down.");
            }
        }
        return admissions.ask(pod);
    }

    /** Nothing is left of the Pod. */
    void forget(String uid) {
        room.forget(uid);
        admissions.forget(uid);
    }
}
