package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prepares the bridge of the host's Pods, which the container engine makes with the first of them:
 * packets between Pods pass the host's rules, a Pod reaches itself through a Service, and Pods
 * reach Services whose endpoint listens on the host's loopback address, as the API server's does.
 */
final class PodBridge {

    private static final Logger LOG = LoggerFactory.getLogger(PodBridge.class);

    private static final List<String> WITH_MODULE =
            List.of(
                    "iptables",
                    "-w",
                    "-C",
                    "FORWARD",
                    "-m",
                    "physdev",
                    "--physdev-is-bridged",
                    "-j",
                    "ACCEPT");

    /** What a kernel with a slow clock makes of 1 in a setting that is a time. */
    private static final Set<String> ROUNDED = Set.of("0", "1");

    private final Path interfaces;
    private final Path settings;
    private final HostAddresses addresses;
    private final HostAccess host;
    private final Set<Path> refused = ConcurrentHashMap.newKeySet();

    /** Names the interfaces that have an address within a range. */
    interface HostAddresses {
        Set<String> within(String range) throws IOException;
    }

    PodBridge(HostAddresses addresses, HostAccess host) {
        this(Path.of("/sys/class/net"), Path.of("/proc/sys/net"), addresses, host);
    }

    PodBridge(Path interfaces, Path settings, HostAddresses addresses, HostAccess host) {
        this.interfaces = interfaces;
        this.settings = settings;
        this.addresses = addresses;
        this.host = host;
    }

    /** Cheap where nothing is new. Several threads may call it at once. */
    void prepare(String podNetwork) throws IOException, InterruptedException {
        for (var name : addresses.within(podNetwork)) {
            var ports = interfaces.resolve(name).resolve("brif");
            if (Files.isDirectory(ports)) {
                load();
                set(settings.resolve("bridge/bridge-nf-call-iptables"));
                set(settings.resolve("ipv4/conf").resolve(name).resolve("route_localnet"));
                answerForOtherMachines(name);
                for (var port : ports(ports)) {
                    set(port.resolve("hairpin_mode"));
                }
            }
        }
    }

    /**
     * Pods believe that all others are on their bridge. For those that the host has a route to, on
     * other machines, the host answers, after at most 10 ms (the kernel's default is 800).
     */
    private void answerForOtherMachines(String bridge) throws InterruptedException {
        set(settings.resolve("ipv4/conf").resolve(bridge).resolve("proxy_arp"));
        set(settings.resolve("ipv4/neigh").resolve(bridge).resolve("proxy_delay"), ROUNDED);
    }

    /**
     * Without this module of the kernel packets between two Pods of a bridge pass no rule. Whoever
     * may change rules but load no modules gets it with a match that needs it.
     */
    private void load() throws InterruptedException {
        var directory = settings.resolve("bridge");
        if (Files.isDirectory(directory) || refused.contains(directory)) {
            return;
        }
        if (!host.run(List.of("modprobe", "br_netfilter"))) {
            host.run(WITH_MODULE);
        }
        if (!Files.isDirectory(directory)) {
            refused.add(directory);
            LOG.warn(
                    "Pods of this host may not reach each other through Services, and"
                            + " NetworkPolicies do not hold between them: the kernel module"
                            + " br_netfilter cannot be loaded");
        }
    }

    private static List<Path> ports(Path directory) throws IOException {
        try (var all = Files.list(directory)) {
            return all.toList();
        }
    }

    private void set(Path file) throws InterruptedException {
        set(file, Set.of("1"));
    }

    /** Turns a switch on; one that cannot be turned is named once. */
    private void set(Path file, Set<String> on) throws InterruptedException {
        try {
            if (!on.contains(Files.readString(file).strip())) {
                host.switchOn(file);
            }
        } catch (IOException e) {
            if (Files.exists(file.getParent()) && refused.add(file)) {
                LOG.warn(
                        "some packets to Services may be lost: {} cannot be set to 1: {}",
                        file,
                        e.getMessage());
            }
        }
    }
}
