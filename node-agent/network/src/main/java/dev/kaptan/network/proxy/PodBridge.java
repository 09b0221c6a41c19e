package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prepares the bridge of the host's Pods, which the container engine makes with the first of them:
 * packets between Pods pass the host's rules, a Pod reaches itself through a Service, and Pods
 * reach the host neither at its loopback addresses nor by IPv6.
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
    private volatile Set<String> bridges = Set.of();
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

    /**
     * Cheap where nothing is new. Several threads may call it at once.
     *
     * @return whether {@link #claims} has changed
     */
    boolean prepare(String podNetwork) throws IOException, InterruptedException {
        var found = new HashSet<String>();
        for (var name : addresses.within(podNetwork)) {
            var ports = interfaces.resolve(name).resolve("brif");
            if (Files.isDirectory(ports)) {
                found.add(name);
                load();
                set(settings.resolve("bridge/bridge-nf-call-iptables"));
                isolate(name);
                answerForOtherMachines(name);
                for (var port : ports(ports)) {
                    set(port.resolve("hairpin_mode"));
                }
            }
        }
        boolean changed = !found.equals(bridges);
        bridges = Set.copyOf(found);
        return changed;
    }

    /** The rules for the bridges that {@link #prepare} has found. */
    List<RuleClaim> claims() {
        return bridges.stream()
                .filter(_ -> Ipv6DropChain.isNeeded())
                .map(name -> new RuleClaim("bridge " + name, List.of(), Set.of(new Ipv6DropChain(name))))
                .toList();
    }

    /**
     * Earlier builds and CNI's portmap plug-in enable {@code route_localnet}, which lets Pods send
     * to 127.0.0.1 of the host whenever the table is missing.
     */
    private void isolate(String bridge) throws InterruptedException {
        set(
                settings.resolve("ipv4/conf").resolve(bridge).resolve("route_localnet"),
                false,
                Set.of("0"));
        set(settings.resolve("ipv6/conf").resolve(bridge).resolve("disable_ipv6"));
        set(interfaces.resolve(bridge).resolve("bridge/nf_call_ip6tables"));
    }

    /**
     * Pods believe that all others are on their bridge. For those that the host has a route to, on
     * other machines, the host answers, after at most 10 ms (the kernel's default is 800).
     */
    private void answerForOtherMachines(String bridge) throws InterruptedException {
        set(settings.resolve("ipv4/conf").resolve(bridge).resolve("proxy_arp"));
        set(settings.resolve("ipv4/neigh").resolve(bridge).resolve("proxy_delay"), true, ROUNDED);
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
        set(file, true, Set.of("1"));
    }

    /**
     * Sets a switch; one that cannot be set is logged once.
     *
     * @param accepted values that need no change
     */
    private void set(Path file, boolean on, Set<String> accepted) throws InterruptedException {
        try {
            if (!accepted.contains(Files.readString(file).strip())) {
                host.setSwitch(file, on);
            }
        } catch (IOException e) {
            if (Files.exists(file.getParent()) && refused.add(file)) {
                LOG.warn(
                        "Services or the isolation of Pods may not work: {} cannot be set to {}:"
                                + " {}",
                        file,
                        on ? 1 : 0,
                        e.getMessage());
            }
        }
    }
}
