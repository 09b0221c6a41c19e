package dev.kaptan.scheduler.device;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimStatus;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

class AllocatedDeviceTrackerTest {
    private static final Map<Integer, ResourceClaimStatus> STATUSES = new HashMap<>();

    private static DeviceId device(int number) {
        return new DeviceId("d", "p", "g" + number);
    }

    /**
     * @param device -1 for none
     */
    private static ResourceClaim claim(String uid, long version, int device) {
        var metadata = new ObjectMeta();
        metadata.setName("c");
        metadata.setUid(uid);
        metadata.setResourceVersion(Long.toString(version));
        var claim = new ResourceClaim();
        claim.setMetadata(metadata);
        claim.setStatus(STATUSES.computeIfAbsent(device, AllocatedDeviceTrackerTest::status));
        return claim;
    }

    private static ResourceClaimStatus status(int device) {
        String yaml = "allocation: {devices: {results: [{driver: d, pool: p, device: g%d}]}}";
        return device < 0
                ? new ResourceClaimStatus()
                : DeviceFixtures.read(yaml.formatted(device), ResourceClaimStatus.class);
    }

    @Test
    void theSecondOfTwoSchedulersReleasesTheDevice() {
        var ledger = new AllocatedDeviceTracker();
        var mine = claim("mine", 8, 1);
        assertThat(ledger.hold(Map.of("mine", Set.of(device(1))))).isTrue();
        ledger.added(claim("theirs", 7, 1));
        assertThat(ledger.hasObserved(mine)).isFalse();
        ledger.added(mine);
        assertThat(ledger.hasObserved(mine)).isTrue();
        assertThat(ledger.conflictingDevice(mine)).isEqualTo("d/p/g1");
        assertThat(ledger.conflictingDevice(claim("theirs", 7, 1))).isNull();
        ledger.added(claim("mine", 9, -1));
        ledger.release("mine");
        assertThat(ledger.isTaken(device(1))).isTrue();
        ledger.deleted(claim("theirs", 10, 1));
        assertThat(ledger.isTaken(device(1))).isFalse();
    }

    /** A device belongs to one claim at a time, in any order of events, writes and failures. */
    @Test
    void tracksEveryHeldOrObservedDevice() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new SplittableRandom(seed);
            var ledger = new AllocatedDeviceTracker();
            var owner = new HashMap<Integer, String>();
            var waiting = new HashSet<String>();
            for (int step = 1; step < 60; step++) {
                int number = random.nextInt(4);
                String uid = "u" + number + "-" + step;
                String has = owner.get(number);
                if (has == null) {
                    assertThat(ledger.hold(Map.of(uid, Set.of(device(number)))))
                            .as("seed %d step %d", seed, step)
                            .isTrue();
                    owner.put(number, uid);
                    waiting.add(uid);
                } else if (waiting.remove(has)) {
                    if (random.nextBoolean()) {
                        ledger.added(claim(has, step, number));
                    } else {
                        owner.remove(number);
                    }
                    ledger.release(has);
                } else {
                    ledger.updated(claim(has, step, number), claim(has, step, -1));
                    owner.remove(number);
                }
                for (int each = 0; each < 4; each++) {
                    assertThat(ledger.isTaken(device(each)))
                            .as("seed %d step %d device %d", seed, step, each)
                            .isEqualTo(owner.containsKey(each));
                }
            }
        }
    }
}
