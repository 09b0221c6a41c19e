package dev.kaptan.scheduler.cache;

import dev.kaptan.scheduler.model.CachedNode;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * An immutable array of Nodes, stored in chunks. Replacing a Node copies only its chunk and the
 * chunk index (about 150 references for 5,000 Nodes), so scheduling a Pod never copies the whole
 * cluster.
 */
public final class NodeTable extends AbstractList<CachedNode> implements RandomAccess {

    public static final NodeTable EMPTY = new NodeTable(new CachedNode[0][], 0);

    private static final int SHIFT = 6;
    private static final int CHUNK = 1 << SHIFT;

    private final CachedNode[][] chunks;
    private final int size;

    private NodeTable(CachedNode[][] chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    static NodeTable of(List<CachedNode> nodes) {
        var chunks = new CachedNode[(nodes.size() + CHUNK - 1) >> SHIFT][];
        for (int i = 0; i < chunks.length; i++) {
            int from = i << SHIFT;
            int to = Math.min(from + CHUNK, nodes.size());
            chunks[i] = nodes.subList(from, to).toArray(CachedNode[]::new);
        }
        return new NodeTable(chunks, nodes.size());
    }

    @Override
    public CachedNode get(int index) {
        return chunks[index >> SHIFT][index & (CHUNK - 1)];
    }

    NodeTable with(int index, CachedNode node) {
        CachedNode[][] spine = chunks.clone();
        CachedNode[] chunk = spine[index >> SHIFT].clone();
        chunk[index & (CHUNK - 1)] = node;
        spine[index >> SHIFT] = chunk;
        return new NodeTable(spine, size);
    }

    @Override
    public int size() {
        return size;
    }
}
