package dev.kaptan.controller.directory;

import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.client.utils.Serialization;

import org.jspecify.annotations.Nullable;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The directories that nodes keep for volumes and snapshots. Their agents are asked through {@code
 * nodes/proxy}, so that controllers need no way to the nodes of their own. All calls may be
 * repeated.
 */
public final class NodeDirectoryClient {

    /** Provisioner of the volumes, and driver of the snapshots. */
    public static final String DRIVER = "kaptan.dev/directory";

    private static final String VOLUMES = "volumes";
    private static final String SNAPSHOTS = "snapshots";

    private final DynamicClient client;

    public NodeDirectoryClient(DynamicClient client) {
        this.client = client;
    }

    /**
     * What a new volume is filled with, on the same node.
     *
     * @param snapshot whether it is a snapshot, or else another volume
     */
    public record DataSource(DirectoryHandle directory, boolean snapshot) {}

    /** Makes the directory of a volume unless it is there, and returns its path on the node. */
    public String make(DirectoryHandle volume) throws InterruptedException {
        var answer = send("PUT", VOLUMES, volume, "");
        var path = answer.get("path");
        if (path == null) {
            throw new IllegalStateException(
                    "node " + volume.node() + " did not say where the directory is: " + answer);
        }
        return path.toString();
    }

    /**
     * As {@link #make}, with content.
     *
     * @return null while it is being filled: ask again
     */
    public @Nullable String fill(DirectoryHandle volume, DataSource content) throws InterruptedException {
        // Older agents would make an empty directory at the volume's own path.
        var from = content.snapshot() ? "/content?snapshot=" : "/content?volume=";
        var answer = send("PUT", VOLUMES, volume, from + content.directory().name());
        return isReady(answer, volume) ? String.valueOf(answer.get("path")) : null;
    }

    /** Removes the directory of a volume with all that it holds. */
    public void remove(DirectoryHandle volume) throws InterruptedException {
        var answer = send("DELETE", VOLUMES, volume, "");
    }

    /** Whether the snapshot is whole. It is begun if there is none: ask again. */
    public boolean take(DirectoryHandle snapshot, String volume) throws InterruptedException {
        return isReady(
                send(
                        "PUT",
                        SNAPSHOTS,
                        snapshot,
                        "?volume=" + URLEncoder.encode(volume, StandardCharsets.UTF_8)),
                snapshot);
    }

    /**
     * Whether a whole snapshot is there. Not by a GET: whoever may send that to a node may run
     * commands in its containers.
     */
    public boolean has(DirectoryHandle snapshot) throws InterruptedException {
        return isReady(send("PUT", SNAPSHOTS, snapshot, ""), snapshot);
    }

    /** Removes a snapshot, or what there is of it. */
    public void removeSnapshot(DirectoryHandle snapshot) throws InterruptedException {
        var answer = send("DELETE", SNAPSHOTS, snapshot, "");
    }

    /** An agent that knows no copies makes an empty directory, and says nothing of this. */
    private static boolean isReady(Map<?, ?> answer, DirectoryHandle directory) {
        if (answer.get("ready") instanceof Boolean ready) {
            return ready;
        }
        throw new IllegalStateException(
                "node " + directory.node() + " runs an older agent, which copies no volumes");
    }

    private Map<?, ?> send(String method, String kind, DirectoryHandle directory, String query)
            throws InterruptedException {
        var path =
                "/api/v1/nodes/%s/proxy/%s/%s%s"
                        .formatted(directory.node(), kind, directory.name(), query);
        return Serialization.unmarshal(client.exchange(method, path, "{}"), Map.class);
    }
}
