package dev.kaptan.standalone.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.snapshot.volumes.OutdatedPods;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.snapshot.volumes.VolumeReconciler;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.ratis.ClusterTokenFile;
import dev.kaptan.state.restore.MemberDataDirectory;
import dev.kaptan.state.restore.RestoredClusterState;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Adapts a restored store to the directory, the engine and the ranges of the cluster that starts on
 * it. Only a start knows them all, and has the keys of encrypted objects. The request is a file in
 * the store's directory, so it comes and goes with the store that it is about.
 */
public record RestoredStoreAdapter(ClusterOptions options) {
    private static final String ORIGIN = "restored-from.json";
    private static final Pattern UID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The objects in which Kaptan has recorded addresses of the Service ranges. */
    private static final List<String> WITH_SERVICE_IPS =
            List.of(
                    "services/specs/",
                    "servicecidrs/",
                    "ingress/",
                    "ingresses/",
                    "gateway.networking.k8s.io/gateways/");

    private static Path member(Path dataDirectory) {
        return dataDirectory.resolve(StoreMember.directory(0));
    }

    /** Leaves the request, and the images to import, in a staged store. */
    static void request(Path member, SnapshotManifest origin, @Nullable SnapshotFile archive)
            throws IOException {
        DurableFiles.write(member.resolve(ORIGIN), origin.toJson());
        if (archive != null && archive.has(SnapshotFile.IMAGES)) {
            try (var images = archive.read(SnapshotFile.IMAGES)) {
                DurableFiles.stream(member.resolve(SnapshotFile.IMAGES), images::transferTo);
            }
        }
    }

    /** Returns the identity that the store still has, or null if it has this cluster's. */
    static @Nullable SnapshotManifest origin(Path dataDirectory) throws IOException {
        var origin = SavedCluster.readManifest(member(dataDirectory).resolve(ORIGIN));
        return origin == null
                ? null
                : new SnapshotManifest(
                        origin.directory(),
                        origin.nodeName(),
                        origin.nodes(),
                        origin.podCidr(),
                        origin.serviceCidr(),
                        origin.family(),
                        origin.options(),
                        false,
                        null);
    }

    /**
     * Does nothing unless the store has been restored since the last start.
     *
     * @throws IOException if it could still point to another cluster's volumes
     */
    public void adapt() throws IOException {
        var directory = options.dataDirectory();
        var origin = origin(directory);
        if (origin == null) {
            return;
        }
        var images = member(directory).resolve(SnapshotFile.IMAGES);
        if (Files.exists(images)) {
            new SnapshotImages(directory).importAtStart(images);
        }
        var store = new MemberDataDirectory(member(directory)).read();
        long revision = store.revision();
        try (var objects = new StoredObjects(store, directory)) {
            adapt(objects, origin);
        }
        if (store.revision() == revision) {
            DurableFiles.delete(member(directory).resolve(ORIGIN));
            return;
        }
        var state = RestoredClusterState.of(store, 1, ClusterTokenFile.of(member(directory), ""));
        var staged = new VolumeData(directory).replacer();
        var names = StoreMember.directories(new StoreTopology(directory).members());
        for (var name : names) {
            state.write(staged.stage(name));
        }
        staged.commitAndDiscard(List.of(), names);
    }

    private void adapt(StoredObjects objects, SnapshotManifest origin) throws IOException {
        boolean copy = !origin.isOf(options.dataDirectory());
        var volumes =
                new VolumeReconciler(options.dataDirectory(), objects, null, origin.nodeNames());
        if (copy && !volumes.hasDecryptedAll()) {
            throw new IOException(
                    "the restored PersistentVolumes cannot be decrypted: copy pki/encryption.yaml"
                            + " from the backed-up cluster to "
                            + new DataDirectoryLayout(options.dataDirectory()).encryptionConfig());
        }
        volumes.createMissing();
        releasePodRanges(objects, copy);
        if (origin.serviceCidr() != null) {
            moveServices(objects, new ServiceNetwork(origin.serviceCidr(), origin.family()));
        }
        if (copy) {
            var local = Set.copyOf(options.nodeNames());
            objects.edit(
                    "pods/",
                    pod -> {
                        if (isLocal(pod, local)) {
                            resetStatus(pod);
                        }
                    });
            if (options.engine() instanceof NodeEngine.Docker) {
                renewPodUids(objects, local);
            }
        }
    }

    /** A Node without a Pod CIDR gets one of this cluster's. */
    private void releasePodRanges(StoredObjects objects, boolean copy) {
        var ranges =
                IpPrefix.parseOnePerFamily(
                        options.services().family().podRanges(options.podCidrPool()));
        objects.edit(
                "minions/",
                node -> {
                    var range = IpPrefix.parseOrNull(Json.text(node, "spec", "podCIDR"));
                    if (range != null
                            && !ranges.getFirst().contains(range)
                            && (copy
                                    || options.nodeNames()
                                            .contains(Json.text(node, "metadata", "name")))) {
                        node.withObjectProperty("spec").remove(List.of("podCIDR", "podCIDRs"));
                    }
                });
    }

    private void moveServices(StoredObjects objects, ServiceNetwork from) {
        if (from.equals(options.services()) || from.family() != options.services().family()) {
            return;
        }
        var mapping = new AddressMapping(from.ranges(), options.services().ranges());
        for (var prefix : WITH_SERVICE_IPS) {
            objects.edit(
                    prefix,
                    object -> {
                        replaceTexts(object.path("spec"), mapping);
                        replaceTexts(object.path("status"), mapping);
                    });
        }
        objects.delete("ipaddresses/"); // the API server records the Services' new ones
    }

    private static boolean isLocal(ObjectNode pod, Set<String> local) {
        var node = Json.text(pod, "spec", "nodeName");
        return node.isEmpty() || local.contains(node);
    }

    /** Takes a Pod whose containers are gone out of its Services, before its agent notices. */
    static void markUnready(ObjectNode pod) {
        for (var condition : Json.objectsAt(pod, "status", "conditions")) {
            if (Json.text(condition, "type").matches("Ready|ContainersReady")) {
                condition.put("status", "False");
            }
        }
        Json.objectsAt(pod, "status", "containerStatuses")
                .forEach(each -> each.put("ready", false));
    }

    /**
     * Lets a Pod be admitted again. Its IP belongs to the original cluster. The agent concludes
     * from the statuses of its containers which of them have run.
     */
    static void resetStatus(ObjectNode pod) {
        if (Json.text(pod, "status", "phase").matches("Pending|Running")) {
            markUnready(pod);
            pod.withObjectProperty("status")
                    .retain(
                            "qosClass",
                            "conditions",
                            "resourceClaimStatuses",
                            "initContainerStatuses",
                            "containerStatuses",
                            "ephemeralContainerStatuses")
                    .put("phase", "Pending");
        }
    }

    /**
     * Clusters that share a Docker engine tell their containers apart only by these UIDs. An
     * attempt after a crash derives the same ones, which the Pods' volumes may have got already.
     */
    private void renewPodUids(StoredObjects objects, Set<String> local) throws IOException {
        var directory = options.dataDirectory();
        var salt = ClusterTokenFile.of(member(directory), "") + directory;
        var renewed = new HashMap<String, String>();
        objects.edit(
                "pods/",
                pod -> {
                    var uid = Json.text(pod, "metadata", "uid");
                    if (isLocal(pod, local)) {
                        renewed.put(
                                uid,
                                UUID.nameUUIDFromBytes((salt + uid).getBytes(UTF_8)).toString());
                    }
                });
        new OutdatedPods(new DataDirectoryLayout(directory)).renewUids(renewed);
        if (!renewed.isEmpty()) {
            objects.edit(
                    "",
                    object ->
                            replaceTexts(
                                    object,
                                    text ->
                                            UID.matcher(text).matches()
                                                    ? renewed.getOrDefault(text, text)
                                                    : text));
        }
    }

    private static void replaceTexts(JsonNode tree, UnaryOperator<String> change) {
        if (tree instanceof ObjectNode object) {
            object.properties()
                    .forEach(field -> field.setValue(replaced(field.getValue(), change)));
        } else if (tree instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, replaced(array.get(i), change));
            }
        }
    }

    private static JsonNode replaced(JsonNode value, UnaryOperator<String> change) {
        replaceTexts(value, change);
        return value.isString() ? StringNode.valueOf(change.apply(value.stringValue())) : value;
    }
}
