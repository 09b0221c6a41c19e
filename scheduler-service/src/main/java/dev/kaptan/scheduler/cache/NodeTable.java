package dev.kaptan.scheduler.cache;

import dev.kaptan.scheduler.model.NodeInfo;

import java.util.List;

/**
 * An immutable array of Nodes, stored in chunks. Replacing a Node copies only its chunk and the
 * chunk index (about 150 references for 5,000 Nodes), so scheduling a Pod never copies the whole
 * cluster.
 */
public final class NodeTable {

    public static final NodeTable EMPTY = new NodeTable(new NodeInfo[0][], 0);

    private static final int SHIFT = 6;
    private static final int CHUNK = 1 << SHIFT;

    private final NodeInfo[][] chunks;
    private final int size;

    private NodeTable(NodeInfo[][] chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    static NodeTable of(List<NodeInfo> nodes) {
        var chunks = new NodeInfo[(nodes.size() + CHUNK - 1) >> SHIFT][];
        for (int i = 0; i < chunks.length; i++) {
            int from = i << SHIFT;
            int to = Math.min(from + CHUNK, nodes.size());
            chunks[i] = nodes.subList(from, to).toArray(NodeInfo[]::new);
        }
        return new NodeTable(chunks, nodes.size());
    }

    public NodeInfo get(int index) {
        return chunks[index >> SHIFT][index & (CHUNK - 1)];
    }

    NodeTable with(int index, NodeInfo node) {
        NodeInfo[][] spine = chunks.clone();
        NodeInfo[] chunk = spine[index >> SHIFT].clone();
        chunk[index & (CHUNK - 1)] = node;
        spine[index >> SHIFT] = chunk;
        return new NodeTable(spine, size);
    }

    public int size() {
        return size;
    }
}
