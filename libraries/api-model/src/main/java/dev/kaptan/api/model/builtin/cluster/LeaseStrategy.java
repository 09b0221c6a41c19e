package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.Field;

/**
 * The strategy for Leases. Updates require a resourceVersion, so that two clients cannot both
 * acquire a Lease.
 */
public final class LeaseStrategy implements KindStrategy {

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field lease) {
        Field duration = lease.get("spec", "leaseDurationSeconds").or(1);
        duration.invalidIf(duration.number() <= 0, "must be greater than 0");
        lease.get("spec", "leaseTransitions").requireNonNegative();
    }
}
