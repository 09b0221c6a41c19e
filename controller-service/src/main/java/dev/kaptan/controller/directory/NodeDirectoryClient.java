package dev.kaptan.controller.directory;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.controller.dynamic.DynamicClient;

import org.jspecify.annotations.Nullable;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A client for the volume and snapshot directories on nodes. It calls the node agents through the
 * API server's {@code nodes/proxy} subresource, so controllers need no direct connection to nodes.
 * All calls are idempotent.
 */
public final class NodeDirectoryClient {

    /** The name of the volume provisioner and of the snapshot driver. */
    public static final String DRIVER = "kaptan.dev/directory";

    private static final String VOLUMES = "volumes";
    private static final String SNAPSHOTS = "snapshots";

    private final DynamicClient client;

    public NodeDirectoryClient(DynamicClient client) {
        this.client = client;
    }

    /**
     * The source of a new volume's data, on the same node.
     *
     * @param snapshot true for a snapshot, false for another volume
     */
    public record DataSource(NodeDirectoryRef directory, boolean snapshot) {}

    /** Creates a volume's directory if it does not exist, and returns its path on the node. */
    public String create(NodeDirectoryRef volume) throws InterruptedException {
        var response = send("PUT", VOLUMES, volume, "");
        var path = response.get("path");
        if (path == null) {
            throw new IllegalStateException(
                    "node " + volume.node() + " did not return the directory's path: " + response);
        }
        return path.toString();
    }

    /**
     * Like {@link #create}, but copies the contents of a snapshot or another volume.
     *
     * @return the directory's path, or null while the copy is in progress and the call must be
     *     repeated
     */
    public @Nullable String populate(NodeDirectoryRef volume, DataSource dataSource)
            throws InterruptedException {

        var from = dataSource.snapshot() ? "/content?snapshot=" : "/content?volume=";
        var response = send("PUT", VOLUMES, volume, from + dataSource.directory().name());
        return isReady(response, volume) ? String.valueOf(response.get("path")) : null;
    }

    /** Deletes a volume's directory and its contents. */
    public void remove(NodeDirectoryRef volume) throws InterruptedException {
        var response = send("DELETE", VOLUMES, volume, "");
    }

    /**
     * Starts the snapshot if it does not exist, and returns whether it is complete. Call again
     * until it is.
     */
    public boolean createSnapshot(NodeDirectoryRef snapshot, String volume)
            throws InterruptedException {
        return isReady(
                send(
                        "PUT",
                        SNAPSHOTS,
                        snapshot,
                        "?volume=" + URLEncoder.encode(volume, StandardCharsets.UTF_8)),
                snapshot);
    }

    /**
     * Returns whether a complete snapshot exists. Uses PUT, because GET permission on {@code
     * nodes/proxy} would also allow running commands in the node's containers.
     */
    public boolean hasSnapshot(NodeDirectoryRef snapshot) throws InterruptedException {
        return isReady(send("PUT", SNAPSHOTS, snapshot, ""), snapshot);
    }

    /** Deletes a snapshot, even an incomplete one. */
    public void removeSnapshot(NodeDirectoryRef snapshot) throws InterruptedException {
        var response = send("DELETE", SNAPSHOTS, snapshot, "");
    }

    /** Returns the response's {@code ready} field. */
    private static boolean isReady(Map<?, ?> response, NodeDirectoryRef directory) {
        if (response.get("ready") instanceof Boolean ready) {
            return ready;
        }
        throw new IllegalStateException(
                "node " + directory.node() + " did not report whether the copy is ready");
    }

    private Map<?, ?> send(String method, String kind, NodeDirectoryRef directory, String query)
            throws InterruptedException {
        var path =
                "/api/v1/nodes/%s/proxy/%s/%s%s"
                        .formatted(directory.node(), kind, directory.name(), query);
        return ModelSerialization.SHARED.unmarshal(client.exchange(method, path, "{}"), Map.class);
    }
}
