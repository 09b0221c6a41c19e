package dev.kaptan.scheduler.volume;

import dev.kaptan.scheduler.model.PodInfo;

import java.util.Map;
import java.util.Set;

/** How many volumes of CSI drivers Nodes can have, and which they need. */
public interface CsiVolumeLimits {

    /** Of a cluster without drivers. */
    CsiVolumeLimits NONE =
            new CsiVolumeLimits() {
                @Override
                public Set<CsiVolumeId> of(PodInfo pod) {
                    return Set.of();
                }

                @Override
                public Set<CsiVolumeId> attachedTo(String node) {
                    return Set.of();
                }

                @Override
                public Map<String, Integer> on(String node) {
                    return Map.of();
                }
            };

    /** The volumes that a Pod's claims have, or will have. */
    Set<CsiVolumeId> of(PodInfo pod);

    /** The volumes that are attached to a Node, some perhaps for no Pod any more. */
    Set<CsiVolumeId> attachedTo(String node);

    /** How many volumes a Node can have, by driver; nothing for those without a limit. */
    Map<String, Integer> on(String node);
}
