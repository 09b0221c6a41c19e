package dev.kaptan.scheduler.volume;

import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;

import io.fabric8.kubernetes.api.model.PersistentVolume;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The requirements that a Pod's PersistentVolumeClaims place on its Node.
 *
 * @param rejection why the claims rule out every Node, in upstream's wording; otherwise null
 * @param nodeAffinities the ORed node selector terms of each bound volume that has any
 * @param zones the zones and regions of the bound volumes
 * @param delayed the unbound {@code WaitForFirstConsumer} claims
 */
public record VolumeRequirements(
        @Nullable String rejection,
        List<List<ParsedNodeSelectorTerm>> nodeAffinities,
        List<VolumeZone> zones,
        List<DelayedBindingClaim> delayed) {

    static final VolumeRequirements NONE =
            new VolumeRequirements(null, List.of(), List.of(), List.of());

    public VolumeRequirements {
        nodeAffinities = List.copyOf(nodeAffinities);
        zones = List.copyOf(zones);
        delayed = List.copyOf(delayed);
    }

    static VolumeRequirements rejected(String why) {
        return new VolumeRequirements(why, List.of(), List.of(), List.of());
    }

    /** Returns whether the Node can access the Pod's bound volumes. */
    public boolean isAccessibleFrom(NodeDescription node) {
        return nodeAffinities.stream()
                .allMatch(terms -> terms.stream().anyMatch(term -> term.matches(node)));
    }

    /** Returns whether the Pod's bound volumes are in the Node's zone and region. */
    public boolean inZoneOf(NodeDescription node) {
        return zones.stream().allMatch(zone -> zone.matches(node));
    }

    /** A claim and its chosen volume. The volume is null if it must be provisioned. */
    public record VolumeChoice(DelayedBindingClaim claim, @Nullable PersistentVolume volume) {}

    /** Returns whether the Node has storage capacity for each volume to be provisioned. */
    public static boolean hasCapacity(List<VolumeChoice> choices, NodeDescription node) {
        return choices.stream()
                .filter(choice -> choice.volume() == null)
                .filter(choice -> choice.claim().selectedNode() == null)
                .allMatch(choice -> choice.claim().hasCapacity().test(node));
    }

    /**
     * Chooses a distinct volume on the Node for each {@code WaitForFirstConsumer} claim. Returns
     * null if a claim can be neither bound nor provisioned there.
     */
    public @Nullable List<VolumeChoice> choose(NodeDescription node) {
        var choices = new ArrayList<VolumeChoice>();
        Set<String> taken = new HashSet<>();
        for (var claim : delayed) {
            var volume = claim.volumeOn(node, taken);
            if (volume == null && !claim.canProvisionOn(node)) {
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
