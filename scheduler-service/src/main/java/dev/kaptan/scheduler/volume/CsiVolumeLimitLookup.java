package dev.kaptan.scheduler.volume;

import dev.kaptan.scheduler.model.CachedPod;

import java.util.Map;
import java.util.Set;

/** Looks up the CSI attach limits of Nodes and the volumes that count toward them. */
public interface CsiVolumeLimitLookup {

    /** The lookup for a cluster without CSI drivers: it reports no volumes or limits. */
    CsiVolumeLimitLookup NONE =
            new CsiVolumeLimitLookup() {
                @Override
                public Set<CsiVolumeId> volumesOf(CachedPod pod) {
                    return Set.of();
                }

                @Override
                public Set<CsiVolumeId> attachedTo(String node) {
                    return Set.of();
                }

                @Override
                public Map<String, Integer> limitsOn(String node) {
                    return Map.of();
                }

                @Override
                public boolean isMissing(String driver, String node) {
                    return false;
                }
            };

    /** Returns the CSI volumes of a Pod's claims, including those not yet provisioned. */
    Set<CsiVolumeId> volumesOf(CachedPod pod);

    /** Returns the volumes attached to a Node, including those that no Pod uses any more. */
    Set<CsiVolumeId> attachedTo(String node);

    /** Returns a Node's attach limit per driver. Drivers without a limit are absent. */
    Map<String, Integer> limitsOn(String node);

    /** Returns whether a Node lacks a driver that has {@code preventPodSchedulingIfMissing}. */
    boolean isMissing(String driver, String node);
}
