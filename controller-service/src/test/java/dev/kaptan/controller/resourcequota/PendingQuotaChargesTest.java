package dev.kaptan.controller.resourcequota;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.ResourceAmounts;
import static org.assertj.core.api.Assertions.assertThat;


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
        "2, 2, 0, 2", // nothing happens
        "2, 3, 0, 2", // one was deleted
        "2, 3, 1, 3", // one is charged and may still come
        "2, 5, 1, 3", // so may one, and two were deleted
        "3, 2, 0, 3", // one came without a charge
        "3, 2, 1, 3"
    })
    void usageIsWhatIsThereAndWhatMayCome(long counted, long charged, long unsettled, long usage) {
        assertThat(PendingQuotaCharges.settle(pods(counted), pods(charged), pods(unsettled)))
                .isEqualTo(pods(usage));
    }

    @Test
    void whatWasNeverChargedIsCounted() {
        assertThat(PendingQuotaCharges.settle(pods(4), ResourceAmounts.NONE, ResourceAmounts.NONE)).isEqualTo(pods(4));
    }

    @Test
    void aChargeIsOpenUntilItsObjectComes() {
        var charges = new PendingQuotaCharges();
        charges.charged("7", NOW, pods(3));
        charges.arrived("8", NOW, pods(1));
        assertThat(charges.unsettled(NOW)).isEqualTo(pods(2));
        charges.arrived("12", NOW, pods(1));
        charges.charged("11", NOW, pods(1));
        assertThat(charges.unsettled(NOW)).isEqualTo(pods(2));
    }

    @Test
    void anObjectDoesNotStandForALaterCharge() {
        var charges = new PendingQuotaCharges();
        charges.arrived("7", NOW, pods(1));
        charges.charged("9", NOW, pods(1));
        assertThat(charges.unsettled(NOW)).isEqualTo(pods(1));
    }

    @Test
    void aChargeWhoseObjectNeverComesIsLost() {
        var charges = new PendingQuotaCharges();
        charges.charged("7", NOW, pods(1));
        charges.charged("8", NOW.plusSeconds(2), pods(2));
        assertThat(charges.unsettled(NOW.plusSeconds(4))).isEqualTo(pods(3));
        assertThat(charges.unsettled(NOW.plusSeconds(5))).isEqualTo(pods(2));
        assertThat(charges.unsettled(NOW.plusSeconds(7)).isEmpty()).isTrue();
    }

    @Test
    void whatTheControllerWroteItselfIsNoCharge() {
        var charges = new PendingQuotaCharges();
        charges.charged("7", NOW, pods(1));
        charges.wrote("7");
        charges.wrote("8");
        charges.charged("8", NOW, pods(1));
        assertThat(charges.unsettled(NOW).isEmpty()).isTrue();
    }
}
