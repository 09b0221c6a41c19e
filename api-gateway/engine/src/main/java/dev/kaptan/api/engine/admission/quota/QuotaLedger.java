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

/** Charges quotas by their keys in the store. */
final class QuotaLedger {

    private static final Logger LOG = LoggerFactory.getLogger(QuotaLedger.class);

    /**
     * A charge is given back within this time only. The controller, which waits longer before it
     * takes a charge for lost, corrects the others; giving back after it would count one twice.
     */
    private static final Duration GIVEN_BACK_WITHIN = Duration.ofSeconds(1);

    private final ServedResource quotas;
    private final Clock clock;

    /** Of the quotas that are being charged right now. */
    private final Map<String, QuotaUsageBatcher> accounts = new ConcurrentHashMap<>();

    QuotaLedger(ServedResource quotas, Clock clock) {
        this.quotas = quotas;
        this.clock = clock;
    }

    /**
     * Asks whether an entry could be made where none follows.
     *
     * @throws ApiException as the entry says of the newest state
     */
    void rehearse(String key, QuotaUsageChange entry) {
        apply(quotas.read(key), entry);
    }

    /**
     * Asks whether an entry could be made that follows: it is let through by a state that may be a
     * moment old.
     *
     * @throws ApiException as the entry says of the newest state
     */
    void check(String key, QuotaUsageChange entry) {
        StoredObject known = quotas.base(key);
        try {
            apply(known, entry);
        } catch (ApiException refusal) {
            StoredObject newest = quotas.read(key);
            if (known != null && newest != null && newest.revision() == known.revision()) {
                throw refusal;
            }
            apply(newest, entry);
        }
    }

    private static void apply(@Nullable StoredObject quota, QuotaUsageChange entry) {
        if (quota != null) {
            entry.applyTo(QuotaState.enforced(quota.object()));
        }
    }

    /**
     * Makes an entry.
     *
     * @return what gives back what was charged
     * @throws ApiException as the entry says of the newest state
     */
    Reservation charge(String key, QuotaUsageChange entry) {
        Instant until = clock.instant().plus(GIVEN_BACK_WITHIN);
        ResourceAmounts charged = make(key, entry);
        return () -> giveBack(key, charged, until);
    }

    private ResourceAmounts make(String key, QuotaUsageChange entry) {
        QuotaUsageBatcher account =
                accounts.compute(
                        key,
                        (same, open) -> (open == null ? new QuotaUsageBatcher(quotas, key) : open).entered());
        try {
            return account.make(entry);
        } finally {
            accounts.computeIfPresent(key, (same, open) -> open.left() ? null : open);
        }
    }

    private void giveBack(String key, ResourceAmounts charged, Instant until) {
        if (charged.isEmpty() || clock.instant().isAfter(until)) {
            return;
        }
        try {
            make(key, quota -> reversed(quota, charged));
        } catch (ApiException | StoreException e) {
            LOG.debug("{} keeps {} until it is counted again: {}", key, charged, e.toString());
        }
    }

    /**
     * Refuses a state from before the charge, of which there is nothing to take back: the account
     * then looks for the newest.
     */
    private static QuotaState reversed(QuotaState quota, ResourceAmounts charged) {
        if (!charged.exceeding(quota.used()).isEmpty()) {
            throw ApiException.modified("", "resourcequotas", quota.name());
        }
        return quota.using(quota.used().minus(charged));
    }
}
