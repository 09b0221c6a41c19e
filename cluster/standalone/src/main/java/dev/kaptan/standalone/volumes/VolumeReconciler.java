package dev.kaptan.standalone.volumes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.agent.volume.VolumeDirectoryStore;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RangeSort;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Makes the volume directories of this host and a store that is being restored match. */
public final class VolumeReconciler {

    private static final KeyRange VOLUMES =
            new KeyRange(
                    "/registry/persistentvolumes/".getBytes(UTF_8),
                    "/registry/persistentvolumes0".getBytes(UTF_8)); // '0' follows '/'
    private static final Pattern DIRECTORY =
            Pattern.compile(".*/nodes/([a-z0-9][-a-z0-9.]*)/volumes/([a-z0-9][-a-z0-9.]*)");

    private final Path nodes;
    private final @Nullable Path saved;
    private final Set<Path> referenced = new TreeSet<>();
    private boolean allReadable = true;

    /**
     * Finds the store's volumes. Changes their paths in the store if it comes from another data
     * directory, so that two clusters never share a volume.
     *
     * @param saved the copy of the volumes that belongs to the store; null if there is none
     */
    public VolumeReconciler(Path dataDirectory, MvccStore store, @Nullable Path saved) {
        this.nodes =
                new DataDirectoryLayout(dataDirectory.toAbsolutePath().normalize())
                        .nodeDirectories();
        this.saved = saved;
        var all =
                new KvOperation.Range(
                        VOLUMES,
                        0,
                        0,
                        RangeSort.NONE,
                        false,
                        false,
                        KvOperation.RevisionBounds.NONE);
        for (var entry : store.view().range(all).entries()) {
            if (entry.value().length > 0 && entry.value()[0] == '{') {
                adopt(entry, store);
            } else {
                allReadable = false; // encrypted, or written by kube-apiserver
            }
        }
    }

    private void adopt(KeyValue entry, MvccStore store) {
        var volume = JsonMapper.shared().readTree(entry.value());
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
        } else if (parts.group(2).startsWith("pvc-")) {
            referenced.add(here);
            local.put("path", here.toString());
            var moved = JsonMapper.shared().writeValueAsBytes(volume);
            store.apply(new KvOperation.Put(entry.key(), moved, 0, false, false, false));
        }
    }

    /** The volumes of a joined node are on its own host. */
    private boolean isLocalNode(String node) {
        return node.equals("node-1")
                || Files.isDirectory(nodes.resolve(node))
                || (saved != null
                        && Files.isDirectory(saved.resolve(VolumeData.NODES).resolve(node)));
    }

    /**
     * Call this once the store is replaced. Creates the directories that its volumes lack. Unless
     * saved volumes have replaced the directories, also sets aside those that it does not know.
     *
     * @return a line for the user about each change
     */
    public List<String> reconcile() throws IOException {
        var notes = new ArrayList<String>();
        for (var directory : referenced) {
            if (!Files.isDirectory(directory)) {
                var name = directory.getFileName().toString();
                new VolumeDirectoryStore(directory.resolveSibling("").resolveSibling(""))
                        .create(name);
                notes.add("The volume " + name + " is empty, because its data was not saved.");
            }
        }
        if (saved == null && allReadable) {
            for (var node : DataDirectoryLayout.children(nodes)) {
                setAsideUnknown(nodes.resolve(node), notes);
            }
        }
        return notes;
    }

    private void setAsideUnknown(Path node, List<String> notes) throws IOException {
        var volumes = node.resolve(VolumeData.VOLUMES);
        var unknown =
                VolumeData.directoriesIn(volumes).stream()
                        .filter(name -> !referenced.contains(volumes.resolve(name)))
                        .toList();
        if (unknown.isEmpty()) {
            return;
        }
        var aside = node.resolve(VolumeData.VOLUMES + ".replaced");
        SafeTreeRemover.remove(node, aside.getFileName().toString());
        VolumeData.createPrivate(aside);
        for (var name : unknown) {
            DurableFiles.rename(volumes.resolve(name), aside.resolve(name));
        }
        notes.add(
                "Volumes that this state does not have are kept in %s until the next load or restore."
                        .formatted(aside));
    }
}
