package dev.kaptan.agent.worker;

import dev.kaptan.agent.admission.Admission;
import dev.kaptan.agent.admission.Admission.Refused;
import dev.kaptan.agent.admission.Admissions;
import dev.kaptan.agent.container.AllowedSysctls;
import dev.kaptan.agent.container.AppArmor;
import dev.kaptan.agent.plan.Eviction;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.function.BooleanSupplier;

/** Asks everything on the node that may refuse a new Pod. What ran before is never refused. */
public final class Entrance {
    private final AllowedSysctls sysctls;
    private final AppArmor appArmor;
    private final NodeRoom room;
    private final BooleanSupplier closing;
    private final Admissions admissions;

    /**
     * @param closing whether the machine goes down
     */
    public Entrance(
            AllowedSysctls sysctls,
            AppArmor appArmor,
            NodeRoom room,
            BooleanSupplier closing,
            Admissions admissions) {
        this.closing = closing;
        this.sysctls = sysctls;
        this.appArmor = appArmor;
        this.room = room;
        this.admissions = admissions;
    }

    Admission ask(Pod pod) {
        if (admissions.isNew(pod)) {
            var unsafe = sysctls.refusal(pod);
            if (unsafe != null) {
                return new Refused(AllowedSysctls.REASON, unsafe);
            }
            var unconfined = appArmor.refusal(pod);
            if (unconfined != null) {
                return new Refused(AppArmor.REASON, unconfined);
            }
            var full = room.refusal(pod);
            if (full != null) {
                return new Refused(Eviction.REASON, full);
            }
            if (closing.getAsBoolean()) {
                return new Refused(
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
