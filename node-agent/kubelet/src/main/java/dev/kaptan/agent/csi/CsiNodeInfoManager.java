package dev.kaptan.agent.csi;

import dev.kaptan.client.volume.CsiVolumeNames;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSINodeBuilder;
import io.fabric8.kubernetes.api.model.storage.CSINodeDriver;
import io.fabric8.kubernetes.api.model.storage.CSINodeDriverBuilder;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Publishes this node's CSI drivers for the scheduler, provisioners and attachers. The CSINode
 * holds each driver's node ID, topology keys and volume limit; the Node carries the topology
 * labels.
 */
final class CsiNodeInfoManager {
    private static final String NODE_IDS = "csi.volume.kubernetes.io/nodeid";
    private static final TypeReference<TreeMap<String, String>> STRING_MAP =
            new TypeReference<>() {};

    private final StorageApi api;
    private final CsiDriversStore drivers;

    CsiNodeInfoManager(StorageApi api, CsiDriversStore drivers) {
        this.api = api;
        this.drivers = drivers;
    }

    /** Marks the Node for controller-managed attachment and creates its CSINode. */
    void initialize() {
        api.updateNode(node -> annotated(node, CsiVolumeNames.MANAGED, "true"));
        api.updateCsiNode(node -> node);
    }

    /**
     * Updates the Node and CSINode to match the driver's current registration state.
     *
     * @throws IllegalStateException if the Node's labels conflict with the driver's topology
     */
    void write(String name) {
        api.updateNode(node -> withDriverInfo(node, name, drivers.find(name)));
        api.updateCsiNode(node -> withDriverEntry(node, name, drivers.find(name)));
    }

    static Node withDriverInfo(Node node, String name, @Nullable RegisteredCsiDriver driver) {
        var ids = ids(node);
        if (driver == null) {
            ids.remove(name);
            return annotated(node, NODE_IDS, ids.isEmpty() ? null : json(ids));
        }
        ids.put(name, driver.node().getNodeId());
        return labelled(
                annotated(node, NODE_IDS, json(ids)),
                driver.node().getAccessibleTopology().getSegmentsMap());
    }

    private static Map<String, String> ids(Node node) {
        var annotations = node.getMetadata().getAnnotations();
        try {
            var text = annotations == null ? null : annotations.get(NODE_IDS);
            // readValue returns null if the annotation is the JSON literal "null".
            Map<String, String> ids =
                    text == null ? null : JsonMapper.shared().readValue(text, STRING_MAP);
            return ids == null ? new TreeMap<>() : ids;
        } catch (JacksonException notOurs) {
            return new TreeMap<>();
        }
    }

    private static String json(Map<String, String> ids) {
        return JsonMapper.shared().writeValueAsString(ids);
    }

    private static Node annotated(Node node, String name, @Nullable String value) {
        var builder = new NodeBuilder(node).editMetadata();
        return (value == null
                        ? builder.removeFromAnnotations(name)
                        : builder.addToAnnotations(name, value))
                .endMetadata()
                .build();
    }

    private static Node labelled(Node node, Map<String, String> topology) {
        var labels = new HashMap<String, String>();
        if (node.getMetadata().getLabels() != null) {
            labels.putAll(node.getMetadata().getLabels());
        }
        topology.forEach((key, value) -> {
            var before = labels.put(key, value);
            if (before != null && !before.equals(value)) {
                throw new IllegalStateException(
                        "detected topology value collision: driver reported \"%s\":\"%s\" but existing label is \"%s\":\"%s\""
                                .formatted(key, value, key, before));
            }
        });
        return new NodeBuilder(node).editMetadata().withLabels(labels).endMetadata().build();
    }

    static CSINode withDriverEntry(
            CSINode node, String name, @Nullable RegisteredCsiDriver driver) {
        var all = new ArrayList<CSINodeDriver>();
        if (node.getSpec() != null) {
            all.addAll(node.getSpec().getDrivers());
        }
        all.removeIf(each -> each.getName().equals(name));
        if (driver != null) {
            all.add(entry(driver));
        }
        all.sort(Comparator.comparing(CSINodeDriver::getName));
        return new CSINodeBuilder(node).withNewSpec().withDrivers(all).endSpec().build();
    }

    private static CSINodeDriver entry(RegisteredCsiDriver driver) {
        var node = driver.node();
        var entry =
                new CSINodeDriverBuilder()
                        .withName(driver.name())
                        .withNodeID(node.getNodeId())
                        .withTopologyKeys(
                                node.getAccessibleTopology().getSegmentsMap().keySet().stream()
                                        .sorted()
                                        .toList());
        if (node.getMaxVolumesPerNode() > 0) { // 0 means no limit
            entry.withNewAllocatable()
                    .withCount((int) Math.min(node.getMaxVolumesPerNode(), Integer.MAX_VALUE))
                    .endAllocatable();
        }
        return entry.build();
    }
}
