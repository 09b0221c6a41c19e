package dev.kaptan.agent.copy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Copies a directory that containers may modify concurrently, possibly maliciously. Each file is
 * opened relative to its parent's file descriptor and never through a symlink, so replacing it with
 * one cannot escape the volume. Not thread-safe.
 *
 * <p>Preserves owners, modes, ACLs, file capabilities, times, holes, hard links and user xattrs;
 * symlinks are copied as they are. Uses reflinks where the file system supports them. Skips pipes,
 * sockets, devices and mounts below the directory.
 *
 * <p>A source is a directory that containers cannot replace. A step fails at the first file that
 * cannot be copied, and the partial copy remains. The caller must sync the file system before it
 * relies on the copy.
 */
public final class DirectoryCopier {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryCopier.class);

    /**
     * Called for each directory, and before each file and large chunk; throws to abort the copy.
     */
    public interface AbortCheck {
        void check() throws IOException;
    }

    private final DetachedTree tree;
    private final AbortCheck abortCheck;
    private byte passes;

    /**
     * @param target a path that does not exist yet and that containers cannot access
     */
    public DirectoryCopier(Path target, AbortCheck abortCheck) {
        tree = new DetachedTree(target);
        this.abortCheck = abortCheck;
    }

    /** Makes the whole copy in one step. */
    public void copy(Path source) throws IOException {
        capture(source);
        finish();
    }

    /** Copies what it can of a source that is in use, so that {@link #capture} has less to do. */
    public void precopy(Path source, Precopy precopy) throws IOException {
        try (var workspace = tree.openWorkspace()) {
            if (Precopy.isSupported(source)) {
                new CopyPass(tree, workspace, ++passes, new CopyPass.Early(precopy), abortCheck)
                        .run(source);
            }
        } catch (IOException e) {
            abortCheck.check();
            LOG.debug("The volume changes too fast to be copied early", e);
        }
    }

    /** Takes everything else that the copy needs from the source, which may change afterwards. */
    public void capture(Path source) throws IOException {
        try (var workspace = tree.openWorkspace();
                var plan = tree.newPlan()) {
            new CopyPass(tree, workspace, ++passes, new CopyPass.Last(plan), abortCheck)
                    .run(source);
        }
    }

    /** Completes the copy after {@link #capture}. */
    public void finish() throws IOException {
        tree.assemble(passes);
    }
}
