package dev.kaptan.scheduler.volume;

import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.NodeTerm;

import io.fabric8.kubernetes.api.model.PersistentVolume;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What the claims of a Pod ask of its Node.
 *
 * @param refusal why no Node will do, in upstream's words; null where one may
 * @param reachedFrom for each bound volume that is not everywhere: the terms of which its Node must
 *     match one
 * @param zones the zones and regions of bound volumes
 * @param delayed the claims that get their volume together with the Pod's Node
 */
public record VolumeRequirements(
        @Nullable String refusal,
        List<List<NodeTerm>> reachedFrom,
        List<VolumeZone> zones,
        List<DelayedBindingClaim> delayed) {

    static final VolumeRequirements NOTHING = new VolumeRequirements(null, List.of(), List.of(), List.of());

    public VolumeRequirements {
        reachedFrom = List.copyOf(reachedFrom);
        zones = List.copyOf(zones);
        delayed = List.copyOf(delayed);
    }

    static VolumeRequirements refused(String why) {
        return new VolumeRequirements(why, List.of(), List.of(), List.of());
    }

    /** Whether the volumes that the Pod has can be used there. */
    public boolean reachableFrom(NodeDescription node) {
        return reachedFrom.stream()
                .allMatch(terms -> terms.stream().anyMatch(term -> term.matches(node)));
    }

    /** Whether the volumes that the Pod has are in the zone and region of that Node. */
    public boolean inZoneOf(NodeDescription node) {
        return zones.stream().allMatch(zone -> zone.reaches(node));
    }

    /** A claim with the volume that it gets; null for one that has to be made. */
    public record VolumeChoice(DelayedBindingClaim claim, @Nullable PersistentVolume volume) {}

    /**
     * Whether there is room on that Node for the volumes of {@link #choose} that are to be made.
     */
    public static boolean hasRoom(List<VolumeChoice> choices, NodeDescription node) {
        return choices.stream()
                .filter(choice -> choice.volume() == null)
                .filter(choice -> choice.claim().selectedNode() == null)
                .allMatch(choice -> choice.claim().room().test(node));
    }

    /**
     * What the delayed claims get on that Node, each a volume of its own; null if one gets none.
     */
    public @Nullable List<VolumeChoice> choose(NodeDescription node) {
        var choices = new ArrayList<VolumeChoice>();
        Set<String> taken = new HashSet<>();
        for (var claim : delayed) {
            var volume = claim.volumeOn(node, taken);
            if (volume == null && !claim.canBeMadeOn(node)) {
                return null;
            }
            if (volume != null) {
                taken.add(volume.getMetadata().getName());
            }
            choices.add(new VolumeChoice(claim, volume));
        }
        return choices;
    }
}
