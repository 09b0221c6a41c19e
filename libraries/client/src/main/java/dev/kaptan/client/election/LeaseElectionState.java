package dev.kaptan.client.election;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/**
 * Decides from the observed Lease whether to acquire it, renew it or wait. Its only state is the
 * last observation.
 *
 * <p>Only the local clock is used: a holder is considered dead when its record has not
 * <em>changed</em> for the lease duration, regardless of the timestamps in it.
 */
final class LeaseElectionState {
    private final LeaderElectionSettings settings;
    private @Nullable LeaseSpec observed;
    private Instant observedAt = Instant.MIN;

    LeaseElectionState(LeaderElectionSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns whether this candidate may acquire or renew the given Lease.
     *
     * @param now the time on a monotonic clock
     */
    boolean canAcquire(Lease current, Instant now) {
        var spec = spec(current);
        if (!spec.equals(observed)) {
            observed = spec;
            observedAt = now;
        }
        return holder(current).isEmpty()
                || isHeldBySelf(current)
                || !observedAt.plus(settings.leaseDuration()).isAfter(now);
    }

    boolean isHeldBySelf(Lease current) {
        return holder(current).equals(settings.identity());
    }

    /** Returns the Lease to write in order to acquire or renew leadership. */
    Lease acquiredOrRenewed(@Nullable Lease current, Instant now) {
        boolean renewal = current != null && isHeldBySelf(current);
        // Wrap the transition count to zero on overflow, because the API rejects negative values.
        int transitions =
                current == null ? 0 : Math.max(0, transitions(current) + (renewal ? 0 : 1));
        var acquired = renewal && current != null ? spec(current).getAcquireTime() : at(now);
        return write(current, settings.identity(), acquired, now, transitions);
    }

    /** Returns a released Lease, which the next candidate can acquire immediately. */
    Lease released(Lease current, Instant now) {
        return write(current, "", at(now), now, transitions(current));
    }

    private Lease write(
            @Nullable Lease current,
            String holder,
            ZonedDateTime acquired,
            Instant now,
            int transitions) {
        var builder = current == null ? new LeaseBuilder() : new LeaseBuilder(current);
        return builder.editOrNewMetadata()
                .withNamespace(settings.namespace())
                .withName(settings.name())
                .endMetadata()
                .editOrNewSpec()
                .withHolderIdentity(holder)
                .withLeaseDurationSeconds((int) settings.leaseDuration().toSeconds())
                .withAcquireTime(acquired)
                .withRenewTime(at(now))
                .withLeaseTransitions(transitions)
                .endSpec()
                .build();
    }

    /** Treats a missing spec as empty, so that any candidate can acquire the Lease. */
    private static LeaseSpec spec(Lease lease) {
        return Objects.requireNonNullElseGet(lease.getSpec(), LeaseSpec::new);
    }

    static String holder(Lease lease) {
        var holder = spec(lease).getHolderIdentity();
        return holder == null ? "" : holder;
    }

    private static int transitions(Lease lease) {
        var transitions = spec(lease).getLeaseTransitions();
        return transitions == null ? 0 : transitions;
    }

    private static ZonedDateTime at(Instant now) {
        return now.truncatedTo(ChronoUnit.MICROS).atZone(ZoneOffset.UTC);
    }
}
