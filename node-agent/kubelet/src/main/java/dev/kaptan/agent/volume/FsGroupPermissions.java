package dev.kaptan.agent.volume;

import dev.kaptan.agent.tree.FileStat;
import dev.kaptan.agent.tree.TreeWalk;
import dev.kaptan.linux.NativeFileDescriptor;
import dev.kaptan.runtime.cgroup.RootCommands;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Applies a Pod's {@code fsGroup} to files, with upstream's mode bits (SetVolumeOwnership). */
record FsGroupPermissions(int gid) {

    static final int READ = 0440;
    private static final int READ_WRITE = 0660;
    private static final int SET_GID_AND_EXECUTE = 02110;
    private static final int ALL_BITS = 07777;

    static @Nullable FsGroupPermissions of(Pod pod) {
        var context = pod.getSpec().getSecurityContext();
        return context == null || context.getFsGroup() == null
                ? null
                : new FsGroupPermissions(Math.toIntExact(context.getFsGroup()));
    }

    /**
     * Grants the group read access to a tree. Write access is omitted, because some programs reject
     * group-writable key files.
     *
     * @param root a tree that containers cannot change
     * @param helper acts for an agent without root; null if it needs none
     */
    void grantReadRecursively(Path root, @Nullable RootCommands helper) throws IOException {
        if (helper != null) {
            run(helper, recursively("r"), root);
            return;
        }
        var paths = new ArrayList<Path>();
        try (var walk = Files.walk(root)) {
            walk.forEach(paths::add);
        }
        for (var path : paths) {
            grant(path, READ);
        }
    }

    /** Grants the group write access to the new directory of an {@code emptyDir}. */
    void grantWriteInPod(Path directory, @Nullable RootCommands helper) throws IOException {
        if (helper == null) {
            grantWrite(directory);
        } else {
            run(helper, "chgrp $1 \"$2\" && chmod ug+rwx,g+s \"$2\"", directory);
        }
    }

    private static String recursively(String access) {
        return "chgrp -hR $1 \"$2\" && chmod -R ug+%s \"$2\" && find \"$2\" -type d -exec chmod ug+x,g+s {} +"
                .formatted(access);
    }

    private void run(RootCommands helper, String script, Path path) throws IOException {
        helper.runAsRoot(command(script, path));
    }

    private List<String> command(String script, Path path) {
        return List.of("sh", "-c", script, "fsGroup", Integer.toString(gid), path.toString());
    }

    private void grantWrite(Path path) throws IOException {
        grant(path, READ_WRITE);
    }

    /**
     * Grants the group write access to a tree, without following symlinks. Slow for large trees.
     */
    void grantWriteRecursively(Path root, @Nullable RootCommands helper) throws IOException {
        if (helper != null) {
            var real = root.toRealPath();
            helper.runConfinedTo(real, command(recursively("rw"), real));
            return;
        }

        try (var walk = new TreeWalk()) {
            grantAndEnter(root, walk);
            while (walk.depth() > 0) {
                var entry = walk.next();
                if (entry == null) {
                    walk.leave();
                } else {
                    grantAndEnter(entry, walk);
                }
            }
        }
    }

    private void grantAndEnter(Path entry, TreeWalk walk) throws IOException {
        grantWrite(entry);
        var stat = FileStat.ofLink(entry);
        var directory = stat.isDirectory() ? NativeFileDescriptor.openPath(entry) : null;
        if (directory != null) {
            // A symlink may have replaced it.
            walk.enter(directory, stat, FileStat.of(directory.path()).key().equals(stat.key()));
        }
    }

    /**
     * Returns whether a directory already has the group and mode bits that {@link #grantWrite}
     * sets.
     */
    boolean hasWriteAccess(Path directory) throws IOException {
        int desired = READ_WRITE | SET_GID_AND_EXECUTE;
        return Files.getAttribute(directory, "unix:gid").equals(gid)
                && ((Integer) Files.getAttribute(directory, "unix:mode") & desired) == desired;
    }

    private void grant(Path path, int bits) throws IOException {
        PodFileOwnership.set(path, "gid", gid);
        addBits(path, bits);
    }

    private static void addBits(Path path, int bits) throws IOException {
        if (Files.isSymbolicLink(path)) {
            return;
        }
        int mode = (Integer) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        int extra = bits | (Files.isDirectory(path) ? SET_GID_AND_EXECUTE : 0);
        Files.setAttribute(path, "unix:mode", mode & ALL_BITS | extra, LinkOption.NOFOLLOW_LINKS);
    }
}
