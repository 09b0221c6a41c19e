package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.ResourceAmounts;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Tracks the quota usage that admission has charged for objects that are not in the informer cache
 * yet. Admission updates the quota before the object is stored. A recalculation that dropped such a
 * charge would let other objects exceed the quota.
 */
final class PendingQuotaCharges {

    /**
     * How long a charge is kept while its object has not appeared. An object that is stored after
     * this timeout may exceed the quota.
     */
    static final Duration CHARGE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The usage that admission charged to the quota, or the usage of a newly observed object.
     *
     * @param version the resourceVersion of the quota or the object; resourceVersions are
     *     comparable across kinds (KEP-5504)
     */
    private record LedgerEntry(
            long version, Instant time, boolean charge, ResourceAmounts amounts) {}

    private final List<LedgerEntry> entries = new ArrayList<>();

    /** The quota's resourceVersion after this controller's last write, which is not a charge. */
    private String lastWrittenVersion = "";

    /**
     * Records usage that admission has added to the quota's status.
     *
     * @param version the quota's resourceVersion after that update
     */
    synchronized void charged(String version, Instant time, ResourceAmounts amounts) {
        if (!version.equals(lastWrittenVersion)) {
            entries.add(new LedgerEntry(Long.parseLong(version), time, true, amounts));
        }
    }

    /** Records this controller's own status write, so that it is not counted as a charge. */
    synchronized void recordOwnWrite(String version) {
        lastWrittenVersion = version;
        long number = Long.parseLong(version);
        entries.removeIf(entry -> entry.charge() && entry.version() == number);
    }

    /** Records an observed object, whose usage is included in calculations from now on. */
    synchronized void recordObject(String version, Instant time, ResourceAmounts usage) {
        entries.add(new LedgerEntry(Long.parseLong(version), time, false, usage));
    }

    /** Returns the sum of the charges whose objects may not be in the informer cache yet. */
    synchronized ResourceAmounts pending(Instant now) {
        Instant oldest = now.minus(CHARGE_TIMEOUT);
        entries.removeIf(entry -> !entry.time().isAfter(oldest));
        entries.sort(Comparator.comparingLong(LedgerEntry::version));
        ResourceAmounts open = ResourceAmounts.NONE;
        for (LedgerEntry entry : entries) {
            open = entry.charge() ? open.plus(entry.amounts()) : open.minus(entry.amounts());
        }
        return open;
    }

    /**
     * Returns the usage to write to the quota's status: {@code charged}, clamped between {@code
     * counted} and {@code counted + unsettled}.
     *
     * @param counted the usage calculated from the informer caches
     * @param charged the usage in the quota's status; missing entries default to {@code counted}
     * @param unsettled the charges whose objects may not be in the caches yet
     */
    static ResourceAmounts reconcileUsage(
            ResourceAmounts counted, ResourceAmounts charged, ResourceAmounts unsettled) {
        var usage = new TreeMap<String, Quantity>(counted.values());
        usage.replaceAll((name, least) -> {
            Quantity known = charged.get(name);
            Quantity open = unsettled.get(name);
            Quantity most = open == null ? least : least.plus(open);
            if (known == null || known.compareTo(least) < 0) {
                return least;
            }
            return known.compareTo(most) > 0 ? most : known;
        });
        return new ResourceAmounts(usage);
    }
}
