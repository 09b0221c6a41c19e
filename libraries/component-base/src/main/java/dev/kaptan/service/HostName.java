package dev.kaptan.service;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads the host name from the kernel. Avoids {@link InetAddress#getLocalHost}, which also resolves
 * the name and can therefore fail or block on DNS.
 */
public final class HostName {

    private static final Path KERNEL_HOSTNAME_FILE = Path.of("/proc/sys/kernel/hostname");
    private static final String FALLBACK_NAME = "localhost";

    private HostName() {}

    /** Returns the host name, or {@code localhost} if the host has none. */
    public static String get() {
        return read(KERNEL_HOSTNAME_FILE);
    }

    /** Reads the host name from a /proc file, or from the resolver on systems without that file. */
    static String read(Path kernel) {
        try {
            var name = Files.readString(kernel).strip();
            return name.isEmpty() || name.equals("(none)") ? FALLBACK_NAME : name;
        } catch (IOException otherSystem) {
            return resolved();
        }
    }

    private static String resolved() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return FALLBACK_NAME;
        }
    }
}
