package dev.kaptan.api.engine.admission.quota;

import dev.kaptan.api.engine.admission.Reservation;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.quota.QuotaState;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Charges usage to ResourceQuotas, identified by their storage keys. */
final class QuotaLedger {

    private static final Logger LOG = LoggerFactory.getLogger(QuotaLedger.class);

    /**
     * How long after a charge it may still be refunded. The quota controller waits longer than this
     * before it corrects usage, so a charge is never subtracted twice.
     */
    private static final Duration REFUND_WINDOW = Duration.ofSeconds(1);

    private final ServedResource quotas;
    private final Clock clock;

    /** The quotas that are currently being charged. */
    private final Map<String, QuotaUsageBatcher> accounts = new ConcurrentHashMap<>();

    QuotaLedger(ServedResource quotas, Clock clock) {
        this.quotas = quotas;
        this.clock = clock;
    }

    /**
     * Checks a usage change against the stored quota without applying it.
     *
     * @throws ApiException if the quota does not allow the change
     */
    void dryRun(String key, QuotaUsageChange usageChange) {
        apply(quotas.read(key), usageChange);
    }

    /**
     * Checks a usage change against the cached quota. A rejection is confirmed against the stored
     * quota, because the cache may be stale.
     *
     * @throws ApiException if the quota does not allow the change
     */
    void check(String key, QuotaUsageChange usageChange) {
        StoredObject known = quotas.readCached(key);
        try {
            apply(known, usageChange);
        } catch (ApiException rejection) {
            StoredObject newest = quotas.read(key);
            if (known != null && newest != null && newest.revision() == known.revision()) {
                throw rejection;
            }
            apply(newest, usageChange);
        }
    }

    private static void apply(@Nullable StoredObject quota, QuotaUsageChange usageChange) {
        if (quota != null) {
            usageChange.applyTo(QuotaState.fromStatus(quota.object()));
        }
    }

    /**
     * Charges a usage change to the stored quota.
     *
     * @return a reservation that refunds the charge
     * @throws ApiException if the quota does not allow the change
     */
    Reservation charge(String key, QuotaUsageChange usageChange) {
        Instant until = clock.instant().plus(REFUND_WINDOW);
        ResourceAmounts charged = submit(key, usageChange);
        return () -> refund(key, charged, until);
    }

    private ResourceAmounts submit(String key, QuotaUsageChange usageChange) {
        QuotaUsageBatcher batcher =
                accounts.compute(
                        key,
                        (same, open) ->
                                (open == null ? new QuotaUsageBatcher(quotas, key, clock) : open)
                                        .retain());
        try {
            return batcher.submit(usageChange);
        } finally {
            accounts.computeIfPresent(
                    key, (same, open) -> open.releaseAndCheckUnused() ? null : open);
        }
    }

    private void refund(String key, ResourceAmounts charged, Instant until) {
        if (charged.isEmpty() || clock.instant().isAfter(until)) {
            return;
        }
        try {
            submit(key, quota -> reversed(quota, charged));
        } catch (ApiException | StoreException e) {
            LOG.debug("{} keeps {} until it is counted again: {}", key, charged, e.toString());
        }
    }

    /**
     * Subtracts a charge from the usage. Throws a conflict if {@code quota} is too old to include
     * the charge, so that the batcher retries with the latest version.
     */
    private static QuotaState reversed(QuotaState quota, ResourceAmounts charged) {
        if (!charged.exceeding(quota.used()).isEmpty()) {
            throw ApiException.staleResourceVersion("", "resourcequotas", quota.name());
        }
        return quota.withUsed(quota.used().minus(charged));
    }
}
