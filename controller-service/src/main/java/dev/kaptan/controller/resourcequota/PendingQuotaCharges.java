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
 * What the API server has charged one quota with for objects that this process has not seen yet. It
 * charges before it writes the object, so a count may miss objects that are charged already: taking
 * their charge for lost would let others exceed the quota.
 */
final class PendingQuotaCharges {

    /**
     * When a charge counts as lost whose object never came. Far longer than a write takes: of an
     * object that is written later still, others may have taken the place.
     */
    static final Duration SETTLED_AFTER = Duration.ofSeconds(5);

    /**
     * A charge, or an object that came.
     *
     * @param version of the quota or the object: the store numbers the writes of all kinds in one
     *     order (KEP-5504), and events of different kinds arrive in any
     */
    private record LedgerEntry(long version, Instant time, boolean charge, ResourceAmounts amounts) {}

    private final List<LedgerEntry> entries = new ArrayList<>();

    /** The version of the quota that this process wrote last; its usage is no charge. */
    private String own = "";

    /**
     * @param version of the quota that shows the charge
     */
    synchronized void charged(String version, Instant time, ResourceAmounts amounts) {
        if (!version.equals(own)) {
            entries.add(new LedgerEntry(Long.parseLong(version), time, true, amounts));
        }
    }

    /** Notes that this process wrote a version, which it may have seen already. */
    synchronized void wrote(String version) {
        own = version;
        long number = Long.parseLong(version);
        entries.removeIf(entry -> entry.charge() && entry.version() == number);
    }

    /** An object has come: what it uses is counted from now on. */
    synchronized void arrived(String version, Instant time, ResourceAmounts usage) {
        entries.add(new LedgerEntry(Long.parseLong(version), time, false, usage));
    }

    /** The sum of all charges whose object may be missing in a count. */
    synchronized ResourceAmounts unsettled(Instant now) {
        Instant oldest = now.minus(SETTLED_AFTER);
        entries.removeIf(entry -> !entry.time().isAfter(oldest));
        entries.sort(Comparator.comparingLong(LedgerEntry::version));
        ResourceAmounts open = ResourceAmounts.NONE;
        for (LedgerEntry entry : entries) {
            open = entry.charge() ? open.plus(entry.amounts()) : open.minus(entry.amounts());
        }
        return open;
    }

    /**
     * The usage to tell the API server: what it has charged, unless that is less than there is or
     * more than there can be.
     *
     * @param counted what there is, of everything that is limited
     * @param charged the usage that the API server goes by; what it lacks is taken as counted
     */
    static ResourceAmounts settle(ResourceAmounts counted, ResourceAmounts charged, ResourceAmounts unsettled) {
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
