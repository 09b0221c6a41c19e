package dev.kaptan.controller.resourcequota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.ResourceAmounts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;

class PendingQuotaChargesTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static ResourceAmounts pods(long number) {
        return ResourceAmounts.each(Quantity.of(number), "pods");
    }

    @ParameterizedTest
    @CsvSource({
        "2, 2, 0, 2", // nothing changes
        "2, 3, 0, 2", // one was deleted
        "2, 3, 1, 3", // one is charged and may still be created
        "2, 5, 1, 3", // one may still be created, and two were deleted
        "3, 2, 0, 3", // one was created without a charge
        "3, 2, 1, 3"
    })
    void usageIncludesExistingAndPendingObjects(
            long counted, long charged, long unsettled, long usage) {
        assertThat(
                        PendingQuotaCharges.reconcileUsage(
                                pods(counted), pods(charged), pods(unsettled)))
                .isEqualTo(pods(usage));
    }

    @Test
    void unchargedUsageIsCounted() {
        assertThat(
                        PendingQuotaCharges.reconcileUsage(
                                pods(4), ResourceAmounts.NONE, ResourceAmounts.NONE))
                .isEqualTo(pods(4));
    }

    @Test
    void aChargeIsPendingUntilItsObjectAppears() {
        var charges = new PendingQuotaCharges();
        charges.charged("7", NOW, pods(3));
        charges.recordObject("8", NOW, pods(1));
        assertThat(charges.pending(NOW)).isEqualTo(pods(2));
        charges.recordObject("12", NOW, pods(1));
        charges.charged("11", NOW, pods(1));
        assertThat(charges.pending(NOW)).isEqualTo(pods(2));
    }

    @Test
    void anObjectDoesNotSettleALaterCharge() {
        var charges = new PendingQuotaCharges();
        charges.recordObject("7", NOW, pods(1));
        charges.charged("9", NOW, pods(1));
        assertThat(charges.pending(NOW)).isEqualTo(pods(1));
    }

    @Test
    void aChargeWhoseObjectNeverAppearsExpires() {
        var charges = new PendingQuotaCharges();
        charges.charged("7", NOW, pods(1));
        charges.charged("8", NOW.plusSeconds(2), pods(2));
        assertThat(charges.pending(NOW.plusSeconds(4))).isEqualTo(pods(3));
        assertThat(charges.pending(NOW.plusSeconds(5))).isEqualTo(pods(2));
        assertThat(charges.pending(NOW.plusSeconds(7)).isEmpty()).isTrue();
    }

    @Test
    void theControllersOwnWriteIsNotACharge() {
        var charges = new PendingQuotaCharges();
        charges.charged("7", NOW, pods(1));
        charges.recordOwnWrite("7");
        charges.recordOwnWrite("8");
        charges.charged("8", NOW, pods(1));
        assertThat(charges.pending(NOW).isEmpty()).isTrue();
    }
}
