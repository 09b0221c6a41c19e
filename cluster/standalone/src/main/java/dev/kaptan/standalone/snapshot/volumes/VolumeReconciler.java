package dev.kaptan.standalone.snapshot.volumes;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.volume.VolumeDirectoryStore;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.store.StoredObjects;
import dev.kaptan.state.mvcc.KeyValue;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Makes the volume directories of this host and a store that is being restored match. */
public final class VolumeReconciler {

    /** Starts the name of a volume that the agent has provisioned. */
    static final String PROVISIONED = "pvc-";

    static final Pattern DIRECTORY =
            Pattern.compile(".*/nodes/([a-z0-9][-a-z0-9.]*)/volumes/([a-z0-9][-a-z0-9.]*)");

    private final Path nodes;
    private final @Nullable Path saved;
    private final List<String> savedNodes;
    private final Set<Path> referenced = new TreeSet<>();

    private boolean allReadable = true;
    private boolean allDecrypted = true;

    /**
     * Finds the store's volumes. Changes their paths in the store if it comes from another data
     * directory, so that two clusters never share a volume.
     *
     * @param saved the copy of the volumes that belongs to the store; null if there is none
     * @param savedNodes the nodes of the host that the store comes from, as far as they are known
     */
    public VolumeReconciler(
            Path dataDirectory,
            StoredObjects store,
            @Nullable Path saved,
            List<String> savedNodes) {
        this.nodes =
                new DataDirectoryLayout(dataDirectory.toAbsolutePath().normalize())
                        .nodeDirectories();
        this.saved = saved;
        this.savedNodes = savedNodes;
        for (var entry : store.under("persistentvolumes/")) {
            var volume = store.read(entry);
            if (volume != null) {
                adopt(entry, volume, store);
            } else if (EncryptionConfigEditor.keyNameOf(entry.value()) != null) {
                allDecrypted = false;
                allReadable = false;
            } else {
                allReadable = false; // written by kube-apiserver
            }
        }
    }

    /** Returns false if a PersistentVolume, whose key is missing, may point to another cluster. */
    public boolean hasDecryptedAll() {
        return allDecrypted;
    }

    private void adopt(KeyValue entry, ObjectNode volume, StoredObjects store) {
        if (!(volume.path("spec").path("local") instanceof ObjectNode local)) {
            return;
        }
        var path = local.path("path").asString("");
        var parts = DIRECTORY.matcher(path);
        if (!parts.matches() || !isLocalNode(parts.group(1))) {
            return;
        }
        var here =
                nodes.resolve(parts.group(1)).resolve(VolumeData.VOLUMES).resolve(parts.group(2));
        if (here.toString().equals(path)) {
            referenced.add(here);
        } else if (parts.group(2).startsWith(PROVISIONED) || isSaved(here)) {
            referenced.add(here);
            local.put("path", here.toString());
            store.write(entry, volume);
        }
    }

    private boolean isSaved(Path volume) {
        return saved != null
                && Files.isDirectory(
                        saved.resolve(VolumeData.NODES).resolve(nodes.relativize(volume)));
    }

    /** The volumes of a joined node are on its own host. */
    private boolean isLocalNode(String node) {
        return node.equals("node-1")
                || savedNodes.contains(node)
                || Files.isDirectory(nodes.resolve(node))
                || (saved != null
                        && Files.isDirectory(saved.resolve(VolumeData.NODES).resolve(node)));
    }

    /**
     * Returns the volumes of this host that no object of the store owns, as far as it can be read.
     */
    public DisplacedVolumes unowned(StoredObjects store) throws IOException {
        var pods = new HashSet<String>();
        for (var pod : store.readAll("pods/", null)) {
            pods.add(Json.text(pod, "metadata", "uid"));
            // The directory of a static Pod does not have the UID of its mirror Pod.
            pods.add(Json.text(pod, "metadata", "annotations", PodAccessors.CONFIG_MIRROR));
        }
        return DisplacedVolumes.unowned(
                nodes.resolveSibling(""),
                volume -> !allReadable || referenced.contains(volume),
                pods);
    }

    /**
     * Call this once the store is replaced. Creates the directories that its volumes lack.
     *
     * @return a line for the user about each
     */
    public List<String> createMissing() throws IOException {
        var notes = new ArrayList<String>();
        for (var directory : referenced) {
            if (!Files.isDirectory(directory)) {
                var name = directory.getFileName().toString();
                new VolumeDirectoryStore(directory.resolveSibling("").resolveSibling(""))
                        .create(name);
                notes.add("The volume " + name + " is empty, because its data was not saved.");
            }
        }
        return notes;
    }
}
