package dev.kaptan.api.engine.admission.quota;

import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.status.ApiException;

/** A change to a quota's usage, which is recomputed after a write conflict. */
@FunctionalInterface
interface QuotaUsageChange {

    /**
     * Returns the quota with the updated usage.
     *
     * @throws ApiException if the quota does not allow the change
     */
    QuotaState applyTo(QuotaState quota);
}
