package dev.kaptan.agent.copy;

import dev.kaptan.agent.copy.DetachedTree.Part;
import dev.kaptan.agent.copy.DetachedTree.Plan;
import dev.kaptan.agent.copy.DirectoryCopier.AbortCheck;
import dev.kaptan.agent.tree.FileStat;
import dev.kaptan.agent.tree.TreeWalk;
import dev.kaptan.linux.DirectoryEntry;
import dev.kaptan.linux.FileName;
import dev.kaptan.linux.NativeFileDescriptor;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One walk through a source that brings its {@link DetachedTree} up to date. A file that has been
 * copied and has not changed costs one stat.
 */
final class CopyPass {

    /** How much a pass has to copy. */
    sealed interface Scope {}

    /** The source is in use, so the pass copies only what a later one can trust. */
    record Early(Precopy precopy) implements Scope {}

    /** The pass copies all the rest, and records the shape of the tree. */
    record Last(Plan plan) implements Scope {}

    private record Level(Part part, FileName name) {}

    private final DetachedTree tree;
    private final NativeFileDescriptor workspace;
    private final byte number;
    private final Scope scope;
    private final AbortCheck abortCheck;
    private final FileCopier files;
    private final TreeWalk walk = new TreeWalk();
    private final Deque<Level> levels = new ArrayDeque<>();
    private long device;

    /** The part of the current directory, once it has been needed. */
    private @Nullable NativeFileDescriptor into;

    /**
     * @param number differs from 0 and from those of the tree's earlier passes
     */
    CopyPass(
            DetachedTree tree,
            NativeFileDescriptor workspace,
            byte number,
            Scope scope,
            AbortCheck abortCheck) {
        this.tree = tree;
        this.workspace = workspace;
        this.number = number;
        this.scope = scope;
        this.abortCheck = abortCheck;
        files = new FileCopier(workspace, abortCheck);
    }

    void run(Path source) throws IOException {
        try (walk;
                var root = NativeFileDescriptor.read(source)) {
            var stat = stat(root);
            device = stat.key().device();
            enter(root, stat, new Level(tree.root(), FileName.of(source)));
            while (walk.depth() > 0) {
                var entry = walk.nextEntry();
                if (entry == null) {
                    leave();
                } else if (!isUpToDate(entry)) {
                    update(entry);
                }
            }
        } finally {
            closePart();
        }
    }

    private static FileStat stat(NativeFileDescriptor held) throws IOException {
        var stat = FileStat.of(held.entry(FileName.SELF));
        if (stat == null) {
            throw new IOException("a file has disappeared while it was open");
        }
        return stat;
    }

    private CopiedFiles copied() {
        return levels.getLast().part().files;
    }

    private boolean isUpToDate(DirectoryEntry entry) throws IOException {
        var stat = copied().isEmpty() ? null : FileStat.of(entry);
        return stat != null
                && stat.key().device() == device
                && copied().keep(entry.name(), stat, number);
    }

    /** Decides by the file that it holds, because the name may get another one at any time. */
    private void update(DirectoryEntry entry) throws IOException {
        try (var held = entry.openPath()) {
            if (held == null) {
                return;
            }
            var stat = stat(held);
            if (stat.isDirectory()) {
                var part = partFor(stat);
                if (part != null) {
                    enter(held, stat, new Level(part, entry.name()));
                }
            } else if (stat.isRegular() || stat.isLink()) {
                updateFile(held, stat, entry);
            }
        }
    }

    private void updateFile(NativeFileDescriptor held, FileStat stat, DirectoryEntry entry)
            throws IOException {
        var name = entry.name();
        boolean known = copied().has(name);
        if (scope instanceof Early(var precopy)) {
            if (stat.key().device() != device
                    || !precopy.admits(stat, entry.directory())
                    || !(known
                            || (!copied().isFull()
                                    && precopy.reserve(CopiedFiles.bytesFor(name))))) {
                return;
            }
            precopy.advance();
        } else if (!known) {
            files.copy(held, stat, openPart().entry(name));
            return;
        }
        var to = openPart().entry(name);
        copied().begin(name);
        if (known) {
            to.remove();
        }
        files.copy(held, stat, to);
        copied().complete(name, stat, number);
    }

    /** Returns null for a directory that is left to the last pass. */
    private @Nullable Part partFor(FileStat directory) throws IOException {
        var known = tree.remembered().get(directory.key());
        // A move or a bind mount can show a directory twice.
        if (known != null && known.pass != number) {
            return known;
        }
        if (!(scope instanceof Early(var precopy))) {
            return tree.addPart(workspace);
        }
        if (known != null || !precopy.reserve(DetachedTree.BYTES_PER_PART)) {
            return null;
        }
        var part = tree.addPart(workspace);
        tree.remembered().put(directory.key(), part);
        return part;
    }

    private void enter(NativeFileDescriptor held, FileStat stat, Level level) throws IOException {
        abortCheck.check();
        closePart();
        level.part().pass = number;
        levels.addLast(level);
        walk.enter(held.reopen(level.name()), stat, stat.key().device() == device);
    }

    private void leave() throws IOException {
        closePart();
        var left = levels.removeLast();
        if (scope instanceof Last(var plan)) {
            var metadata = FileMetadata.of(walk.descriptor(), walk.stat());
            if (levels.isEmpty()) {
                plan.end(metadata);
            } else {
                plan.add(left.part(), levels.getLast().part(), left.name(), metadata);
            }
        }
        walk.leave();
    }

    private NativeFileDescriptor openPart() throws IOException {
        if (into == null) {
            into = workspace.entry(levels.getLast().part().name).read();
        }
        return into;
    }

    private void closePart() {
        if (into != null) {
            into.close();
            into = null;
        }
    }
}
