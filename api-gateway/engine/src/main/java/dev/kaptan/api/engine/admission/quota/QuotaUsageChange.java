package dev.kaptan.api.engine.admission.quota;

import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.status.ApiException;

/** A change of a quota's usage; computed again where another writer was faster. */
@FunctionalInterface
interface QuotaUsageChange {

    /**
     * The quota with its usage afterwards.
     *
     * @throws ApiException where the quota does not allow it
     */
    QuotaState applyTo(QuotaState quota);
}
