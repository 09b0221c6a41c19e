package dev.kaptan.standalone.snapshot;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.StoredValueCipher;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.snapshot.ExportKey;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.backup.BackupFile;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreSnapshot;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Writes a cluster to a file from which clones start. The file depends on no key of the cluster,
 * and has neither its history nor anything that grants access to it.
 *
 * @param passphrase encrypts the Secrets; null leaves them readable
 * @param images the engine whose images to include; null for none
 */
public record SnapshotExporter(
        Path dataDirectory, @Nullable String passphrase, @Nullable NodeEngine images) {
    /** Credentials, trust anchors and records of the running cluster. A clone creates its own. */
    private static final Pattern OMITTED =
            Pattern.compile(
                    "/registry/("
                            + String.join(
                                    "|",
                                    "(events|masterleases|leasecandidates|podcertificaterequests)/.*",
                                    "leases/(kube-system|kube-node-lease)/.*",
                                    "secrets/kube-system/(bootstrap-token|kaptan-control-plane)-.*",
                                    "configmaps/[^/]+/kube-root-ca.crt",
                                    "configmaps/kube-public/cluster-info",
                                    "configmaps/kube-system/(extension-apiserver-authentication|kaptan-node-settings)",
                                    "clustertrustbundles/kubernetes.io:kube-apiserver-serving:.*",
                                    "(endpointslices|services/endpoints)/default/kubernetes")
                            + ")");

    /**
     * Writes the file.
     *
     * @param store the running store; null if the cluster is stopped
     * @return a message for the user
     */
    public String export(Path file, @Nullable StoreClient store, boolean withVolumes)
            throws IOException, InterruptedException {
        BackupArchive.requireReplaceable(file);
        var created = passphrase == null ? null : ExportKey.create(passphrase);
        var key = created == null ? null : created.key();
        var cipher = created == null ? StoredValueCipher.NONE : created.cipher();
        try (var archive = BackupArchive.in(dataDirectory)) {
            var directory = archive.directory();
            var summary =
                    new SnapshotWriter(dataDirectory)
                            .write(directory, store, withVolumes, System.err::println);
            var manifest =
                    Objects.requireNonNull(
                            SavedCluster.readManifest(directory.resolve(SnapshotManifest.FILE)));
            var references = new TreeSet<String>();
            var exported = convert(summary.store(), manifest, cipher, references);
            try (var out = new BufferedOutputStream(Files.newOutputStream(archive.state()))) {
                BackupFile.write(StoreSnapshot.of(exported), out);
            }
            DurableFiles.write(
                    directory.resolve(SnapshotManifest.FILE), manifest.asExport(key).toJson());
            var saved =
                    images == null
                            ? List.of()
                            : new SnapshotImages(dataDirectory)
                                    .save(
                                            images,
                                            references,
                                            directory.resolve(SnapshotFile.IMAGES));
            archive.pack(file);
            return "Exported to %s (%d bytes), verified. Keys: %d, volumes: %d, images: %d.%n%s"
                    .formatted(
                            file,
                            Files.size(file),
                            exported.view().keyCount(),
                            VolumeData.count(directory),
                            saved.size(),
                            key == null
                                    ? "Nothing in it is encrypted, not even its Secrets."
                                    : "Its Secrets are encrypted with the passphrase; its volumes"
                                            + " are not.");
        }
    }

    /** Returns the store of the export, and collects the images that its objects name. */
    private MvccStore convert(
            MvccStore store,
            SnapshotManifest manifest,
            StoredValueCipher cipher,
            Set<String> references)
            throws IOException {
        var entries = new ArrayList<KeyValue>();
        try (var objects = new StoredObjects(store, dataDirectory)) {
            for (var entry : objects.under("")) {
                var key = StoredObjects.key(entry);
                if (OMITTED.matcher(key).matches() || isNodeOfOtherHost(key, manifest)) {
                    continue;
                }
                var plain = decrypt(objects, entry);
                // A value that kube-apiserver wrote as protobuf stays as it is.
                if (plain.length > 0 && plain[0] == '{') {
                    var object = Json.parseObject(plain);
                    if (Json.text(object, "metadata", "annotations", PodAccessors.CONFIG_SOURCE)
                            .equals(PodAccessors.PROCESS_SOURCE)) {
                        continue;
                    }
                    detach(key, object);
                    object.findValues("image").stream()
                            .filter(JsonNode::isString)
                            .forEach(image -> references.add(image.stringValue()));
                    plain = Json.bytes(object);
                }
                boolean secret =
                        key.startsWith("/registry/secrets/")
                                || EncryptionConfigEditor.keyNameOf(entry.value()) != null;
                var value = secret ? cipher.seal(key, plain) : plain;
                entries.add(
                        new KeyValue(
                                entry.key(),
                                value,
                                entry.createRevision(),
                                entry.modRevision(),
                                entry.version(),
                                0));
            }
        }
        return MvccStore.startingAt(store.revision(), entries, List.of());
    }

    private static byte[] decrypt(StoredObjects objects, KeyValue entry) throws IOException {
        try {
            return objects.cipher().open(StoredObjects.key(entry), entry.value());
        } catch (StoreException e) {
            throw new IOException("cannot export the cluster: " + e.getMessage(), e);
        }
    }

    private static boolean isNodeOfOtherHost(String key, SnapshotManifest manifest) {
        return key.startsWith("/registry/minions/")
                && manifest.options().containsKey(ClusterSetting.APISERVER_ADVERTISE_ADDRESS.key())
                && !manifest.nodeNames().contains(key.replaceFirst(".*/", ""));
    }

    /** Removes what is true only in the original cluster. Its controllers fill it in again. */
    private static void detach(String key, ObjectNode object) {
        if (key.startsWith("/registry/pods/")) {
            RestoredStoreAdapter.resetStatus(object);
        } else if (key.startsWith("/registry/secrets/")
                && Json.text(object, "type").equals("kubernetes.io/service-account-token")) {
            object.withObjectProperty("data").remove(List.of("token", "ca.crt"));
        }
    }
}
