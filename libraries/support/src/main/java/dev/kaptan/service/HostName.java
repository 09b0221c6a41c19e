package dev.kaptan.service;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * This machine's name as its kernel knows it. {@link InetAddress#getLocalHost} asks for an address
 * besides: it fails, or waits for DNS, where the name has none.
 */
public final class HostName {

    private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");
    private static final String NAMELESS = "localhost";

    private HostName() {}

    /** Never empty; {@code localhost} for a machine without a name. */
    public static String get() {
        return read(KERNEL);
    }

    /** Systems other than Linux have no such file. */
    static String read(Path kernel) {
        try {
            var name = Files.readString(kernel).strip();
            return name.isEmpty() || name.equals("(none)") ? NAMELESS : name;
        } catch (IOException otherSystem) {
            return resolved();
        }
    }

    private static String resolved() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return NAMELESS;
        }
    }
}
