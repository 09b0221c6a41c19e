package dev.kaptan.runtime.host;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The host's IPv6 configuration.
 *
 * @param proc the mount point of proc(5)
 */
public record HostIpv6(Path proc) {

    public static final HostIpv6 CURRENT = new HostIpv6(Path.of("/proc"));

    private static final Logger LOG = LoggerFactory.getLogger(HostIpv6.class);
    private static final String SETTINGS = "sys/net/ipv6/conf";

    /** IFA_F_TEMPORARY, IFA_F_DADFAILED and IFA_F_DEPRECATED of {@code linux/if_addr.h}. */
    private static final int UNSTABLE = 0x01 | 0x08 | 0x20;

    /** Throws {@link UserException} unless a new bridge can have an IPv6 address. */
    public void requireEnabled() throws IOException {
        if (!has(proc.resolve(SETTINGS).resolve("default/disable_ipv6"), "0")) {
            throw new UserException(
                    "the cluster needs IPv6, which is off on this host: see sysctl"
                            + " net.ipv6.conf.default.disable_ipv6");
        }
    }

    /** Returns the destinations in all routing tables, which include the host's addresses. */
    public List<IpPrefix> routes() throws IOException {
        return table("net/ipv6_route")
                .map(row -> new IpPrefix(address(row[0]), Integer.parseInt(row[1], 16)))
                .toList();
    }

    /**
     * Returns a stable IPv6 address of the interface that has an IPv4 address.
     *
     * @throws UserException if there is none
     */
    public String addressBeside(String ipv4) {
        try {
            var device = NetworkInterface.getByInetAddress(IpAddress.parse(ipv4).toInetAddress());
            return table("net/if_inet6")
                    .filter(row -> device != null && row[5].equals(device.getName()))
                    .filter(row -> (Integer.parseInt(row[4], 16) & UNSTABLE) == 0)
                    .map(row -> address(row[0]))
                    .filter(IpAddress::globalUnicast)
                    .map(IpAddress::toString)
                    .min(String::compareTo)
                    .orElseThrow(() ->
                            new UserException(
                                    "each host of a dual-stack cluster needs an IPv6 address: add"
                                            + " one to the interface of "
                                            + ipv4));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Keeps the interfaces that accept router advertisements doing so. Call it before the engine
     * turns on forwarding, which would otherwise remove the host's default route.
     */
    public void keepRouterAdvertisements() {
        try (var devices = Files.newDirectoryStream(proc.resolve(SETTINGS))) {
            for (var device : devices) {
                if (has(device.resolve("forwarding"), "0")
                        && has(device.resolve("accept_ra"), "1")) {
                    Files.writeString(device.resolve("accept_ra"), "2");
                }
            }
        } catch (IOException e) {
            LOG.warn(
                    "This host may lose its IPv6 default route: accept_ra cannot be set to 2 ({})",
                    e.getMessage());
        }
    }

    private static boolean has(Path setting, String value) throws IOException {
        return Files.exists(setting) && Files.readAllLines(setting).contains(value);
    }

    private Stream<String[]> table(String name) throws IOException {
        var file = proc.resolve(name);
        return Files.exists(file)
                ? Files.readAllLines(file).stream().map(line -> line.split(" +"))
                : Stream.of();
    }

    private static IpAddress address(String hexadecimal) {
        return IpAddress.parse(hexadecimal.replaceAll("(.{4})(?!$)", "$1:"));
    }
}
