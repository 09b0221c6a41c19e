package dev.kaptan.linux;

import java.io.IOException;
import java.nio.channels.NetworkChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The network namespace of this process, if it is the agent of a node that has its own (ADR 103).
 * The parent process is then in the host's.
 */
public final class NodeNamespace {
    /** The system property with the mount point of the namespace's sysfs. Unset on the host. */
    public static final String PROPERTY = "kaptan.node-sysfs";

    private static final int O_CLOEXEC = 0x80000;
    private static final int CLONE_NEWNET = 0x40000000;

    private NodeNamespace() {}

    /** Creates a socket. It must start no thread, which would inherit the namespace. */
    public interface SocketOpener<T extends NetworkChannel> {
        T open() throws IOException;
    }

    public static boolean isEntered() {
        return System.getProperty(PROPERTY) != null;
    }

    /** Returns the directory that lists the network interfaces of this process. */
    public static Path interfaces() {
        return Path.of(System.getProperty(PROPERTY, "/sys"), "class/net");
    }

    /** Opens a socket in the host's network namespace, where it stays for every thread. */
    public static <T extends NetworkChannel> T openOnHost(SocketOpener<T> opener)
            throws IOException {
        if (!isEntered() && !Enclosure.isEntered()) {
            return opener.open();
        }
        var host =
                isEntered()
                        ? Path.of(
                                "/proc/"
                                        + ProcessHandle.current().parent().orElseThrow().pid()
                                        + "/ns/net")
                        : Enclosure.HOST_NETWORK;
        try {
            return CompletableFuture.supplyAsync(
                            () -> openIn(host, opener),
                            Thread.ofPlatform().name("host-socket")::start)
                    .join();
        } catch (CompletionException e) {
            throw new IOException("cannot open a socket on the host: " + e.getCause(), e);
        }
    }

    private static <T extends NetworkChannel> T openIn(Path namespace, SocketOpener<T> opener) {
        try {
            enter(namespace);
            try {
                return opener.open();
            } finally {
                enter(Path.of("/proc/self/ns/net")); // waking the caller may start a carrier thread
            }
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    /** Moves the calling thread to a network namespace. */
    static void enter(Path namespace) throws IOException {
        long file = CFunction.OPEN.call(namespace.toString(), O_CLOEXEC);
        long result = file < 0 ? file : CFunction.SETNS.call(file, CLONE_NEWNET);
        CFunction.CLOSE.call(file);
        if (result < 0) {
            throw new IOException("setns failed with errno " + -result);
        }
    }
}
