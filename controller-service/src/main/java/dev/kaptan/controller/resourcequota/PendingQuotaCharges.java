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
 * Tracks the usage that admission has charged to one quota for objects that this process has not
 * seen yet. Admission charges before the object is written, so a recalculation may miss charged
 * objects; dropping their charge would let others exceed the quota.
 */
final class PendingQuotaCharges {

    /**
     * How long a charge is kept if its object never appears. An object that is written even later
     * may exceed the quota.
     */
    static final Duration CHARGE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * A charge or an observed object.
     *
     * @param version the resourceVersion of the quota or the object, which orders entries across
     *     kinds (KEP-5504)
     */
    private record LedgerEntry(
            long version, Instant time, boolean charge, ResourceAmounts amounts) {}

    private final List<LedgerEntry> entries = new ArrayList<>();

    /**
     * The resourceVersion of this process's last write to the quota, whose usage is not a charge.
     */
    private String lastWrittenVersion = "";

    /**
     * Records a charge.
     *
     * @param version the resourceVersion of the quota that shows it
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
     * Returns the usage to write: the charged usage, but at least the calculated usage and at most
     * that plus the pending charges.
     *
     * @param counted the calculated usage of every limited resource
     * @param charged the usage in the quota's status; missing entries default to the calculated
     *     usage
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
