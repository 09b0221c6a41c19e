package dev.kaptan.cli.it;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** Lists the IP sockets on which a process waits for clients (proc(5)). */
final class ListeningSockets {

    private ListeningSockets() {}

    static List<InetSocketAddress> tcp(long pid) throws IOException {
        return read(pid, "tcp", "0A");
    }

    static List<InetSocketAddress> udp(long pid) throws IOException {
        return read(pid, "udp", "07");
    }

    private static List<InetSocketAddress> read(long pid, String protocol, String state)
            throws IOException {
        var process = Path.of("/proc/" + pid);
        var own = files(process);
        var found = new ArrayList<InetSocketAddress>();
        for (var table : List.of(protocol, protocol + "6")) {
            for (var line : Files.readAllLines(process.resolve("net/" + table))) {
                var fields = line.strip().split("\\s+");
                if (fields[3].equals(state) && own.contains("socket:[" + fields[9] + "]")) {
                    found.add(address(fields[1].split(":")));
                }
            }
        }
        return found;
    }

    private static Set<String> files(Path process) throws IOException {
        var targets = new HashSet<String>();
        try (var links = Files.newDirectoryStream(process.resolve("fd"))) {
            for (var link : links) {
                try {
                    targets.add(Files.readSymbolicLink(link).toString());
                } catch (NoSuchFileException _) {
                    // The process has closed it.
                }
            }
        }
        return targets;
    }

    private static InetSocketAddress address(String[] hex) throws IOException {
        var bytes = ByteBuffer.allocate(hex[0].length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < hex[0].length(); at += 8) {
            bytes.putInt(HexFormat.fromHexDigits(hex[0], at, at + 8));
        }
        var host = InetAddress.getByAddress(bytes.array());
        return new InetSocketAddress(
                host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host,
                HexFormat.fromHexDigits(hex[1]));
    }
}
