package dev.kaptan.scheduler.volume;

import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.PersistentVolume;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The zones or regions that a volume is labeled with. The Node must be in one of them.
 *
 * @param label the well-known zone or region label
 */
public record VolumeZone(String label, Set<String> values) {

    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String REGION = "topology.kubernetes.io/region";

    /** Maps each zone or region label, deprecated or not, to its current name. */
    private static final Map<String, String> LABELS =
            Map.of(
                    ZONE,
                    ZONE,
                    REGION,
                    REGION,
                    "failure-domain.beta.kubernetes.io/zone",
                    ZONE,
                    "failure-domain.beta.kubernetes.io/region",
                    REGION);

    /** Separates the zones of a multi-zone volume. */
    private static final String SEPARATOR = "__";

    public VolumeZone {
        values = Set.copyOf(values);
    }

    /**
     * Returns a volume's zone and region labels. As upstream, skips a label that lists an empty
     * zone name.
     */
    static List<VolumeZone> of(PersistentVolume volume) {
        var zones = new ArrayList<VolumeZone>();
        volume.getMetadata()
                .getLabels()
                .forEach((label, value) -> {
                    var values = List.of(value.split(SEPARATOR, -1));
                    if (LABELS.containsKey(label) && !values.contains("")) {
                        zones.add(new VolumeZone(label, Set.copyOf(values)));
                    }
                });
        return zones;
    }

    /**
     * Returns whether the Node can access the volume. A Node without zone and region labels can
     * access all volumes.
     */
    boolean matches(NodeDescription node) {
        var labels = node.labels();
        if (LABELS.keySet().stream().noneMatch(labels::containsKey)) {
            return true;
        }
        var place = labels.getOrDefault(label, labels.get(LABELS.get(label)));
        return place != null && values.contains(place);
    }
}
