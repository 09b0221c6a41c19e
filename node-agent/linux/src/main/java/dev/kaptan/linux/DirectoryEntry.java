package dev.kaptan.linux;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A name in an open directory, for the calls that resolve no path and follow no symlink (openat(2)
 * and its relatives).
 */
public record DirectoryEntry(NativeFileDescriptor directory, FileName name) {

    private static final int O_NOFOLLOW =
            System.getProperty("os.arch").matches("aarch64|ppc64.*") ? 0x8000 : 0x20000;
    private static final int AT_SYMLINK_NOFOLLOW = 0x100;
    private static final int AT_NO_AUTOMOUNT = 0x800;
    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int STATX_BASIC_STATS = 0x7ff;
    private static final int STATX_BYTES = 256;
    private static final int PATH_MAX = 4096;

    /** What {@link #linkAs} has done. */
    public enum Link {
        CREATED,
        NO_SUCH_FILE,
        TOO_MANY_LINKS
    }

    /** Returns the {@code struct statx} of statx(2), or null if there is no such entry. */
    public @Nullable ByteBuffer status() throws IOException {
        var status = new byte[STATX_BYTES];
        long result =
                CFunction.STATX.call(
                        directory.number(),
                        name.terminated(),
                        AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT | AT_EMPTY_PATH,
                        STATX_BASIC_STATS,
                        status);
        return exists(result, "examined")
                ? ByteBuffer.wrap(status).order(ByteOrder.nativeOrder())
                : null;
    }

    /** Like {@link NativeFileDescriptor#openPath}, but a symlink is itself opened. */
    public @Nullable NativeFileDescriptor openPath() throws IOException {
        long result = open(NativeFileDescriptor.O_PATH);
        return result == -Errno.ENOENT ? null : NativeFileDescriptor.opened(name, result);
    }

    /** Opens a file that no other process can replace, for reading. */
    public NativeFileDescriptor read() throws IOException {
        return NativeFileDescriptor.opened(name, open(0));
    }

    /** Like {@link NativeFileDescriptor#create}. */
    public NativeFileDescriptor create() throws IOException {
        return NativeFileDescriptor.opened(name, open(NativeFileDescriptor.CREATE));
    }

    private long open(int flags) {
        return CFunction.OPENAT.call(
                directory.number(),
                name.terminated(),
                flags | O_NOFOLLOW | NativeFileDescriptor.O_CLOEXEC,
                NativeFileDescriptor.OWNER_ONLY);
    }

    /** Creates a directory that only its owner can use. */
    public void createDirectory() throws IOException {
        Errno.check(
                CFunction.MKDIRAT.call(directory.number(), name.terminated(), 0700),
                name,
                "created");
    }

    /** Returns what a symlink points to. */
    public FileName readSymlink() throws IOException {
        var target = new byte[PATH_MAX];
        long length =
                CFunction.READLINKAT.call(directory.number(), name.terminated(), target, PATH_MAX);
        return new FileName(
                new String(target, 0, (int) Errno.check(length, "a symlink", "read"), ISO_8859_1));
    }

    public void createSymlink(FileName target) throws IOException {
        Errno.check(
                CFunction.SYMLINKAT.call(
                        target.terminated(), directory.number(), name.terminated()),
                name,
                "created");
    }

    /** The kernel then clears a file's capabilities, and its setuid and setgid bits. */
    public void setOwner(int owner, int group) throws IOException {
        Errno.check(
                CFunction.FCHOWNAT.call(
                        directory.number(),
                        name.terminated(),
                        owner,
                        group,
                        AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH),
                "the owner of a file",
                "set");
    }

    /** Gives the file a further name. */
    public Link linkAs(DirectoryEntry other) throws IOException {
        long result = call(CFunction.LINKAT, other);
        if (result == -Errno.EMLINK) {
            return Link.TOO_MANY_LINKS;
        }
        return exists(result, "linked") ? Link.CREATED : Link.NO_SUCH_FILE;
    }

    public void renameTo(DirectoryEntry other) throws IOException {
        Errno.check(call(CFunction.RENAMEAT, other), other.name, "created");
    }

    private long call(CFunction function, DirectoryEntry other) {
        return function.call(
                directory.number(),
                name.terminated(),
                other.directory.number(),
                other.name.terminated(),
                0);
    }

    /** Removes anything but a directory. Returns false if there is no such entry. */
    public boolean remove() throws IOException {
        return exists(CFunction.UNLINKAT.call(directory.number(), name.terminated(), 0), "removed");
    }

    private boolean exists(long result, String action) throws IOException {
        return result != -Errno.ENOENT && Errno.check(result, name, action) >= 0;
    }
}
