package dev.kaptan.api.engine.quota;

import dev.kaptan.api.model.quota.Quota;
import dev.kaptan.api.model.status.ApiException;

/** A change of a quota's usage; computed again where another writer was faster. */
@FunctionalInterface
interface Entry {

    /**
     * The quota with its usage afterwards.
     *
     * @throws ApiException where the quota does not allow it
     */
    Quota applyTo(Quota quota);
}
