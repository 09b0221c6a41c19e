package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.linux.NodeNamespace;

import org.jspecify.annotations.Nullable;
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
 * Configures the Pod bridge, which the container engine creates for the first Pod. The settings
 * send Pod-to-Pod traffic through netfilter, enable hairpin traffic, and block Pods from reaching
 * the host through loopback or link-local addresses.
 */
final class PodBridgeConfigurer {

    private static final Logger LOG = LoggerFactory.getLogger(PodBridgeConfigurer.class);

    /** The kernel loads br_netfilter for this match, also for a user who may not. */
    private static final String RULE_WITH_MODULE =
            "iptables -w %s FORWARD -m physdev --physdev-is-bridged";

    private static final String BYPASS = "traffic between Pods bypasses the rules: ";
    private static final String NO_MODULE = BYPASS + "sudo modprobe br_netfilter";

    /**
     * The values that {@code proxy_delay} may show after it is set to 1, because the kernel rounds
     * it to ticks.
     */
    private static final Set<String> ROUNDED = Set.of("0", "1");

    private final Path interfaces;
    private final Path settings;
    private final HostAddresses addresses;
    private final PrivilegedHostAccess host;
    private volatile Set<String> bridges = Set.of();
    private final Set<Path> failedSettings = ConcurrentHashMap.newKeySet();

    /** Finds the interfaces that have an address in a CIDR. */
    interface HostAddresses {
        Set<String> within(String range) throws IOException;
    }

    PodBridgeConfigurer(HostAddresses addresses, PrivilegedHostAccess host) {
        this(NodeNamespace.interfaces(), Path.of("/proc/sys/net"), addresses, host);
    }

    PodBridgeConfigurer(
            Path interfaces, Path settings, HostAddresses addresses, PrivilegedHostAccess host) {
        this.interfaces = interfaces;
        this.settings = settings;
        this.addresses = addresses;
        this.host = host;
    }

    /**
     * Configures any new bridges. Cheap if nothing changed, and thread-safe.
     *
     * @return whether {@link #claims} has changed
     */
    boolean prepare(ProxySettings proxy) throws IOException, InterruptedException {
        var found = new HashSet<String>();
        for (var name : addresses.within(proxy.podNetwork())) {
            var ports = interfaces.resolve(name).resolve("brif");
            if (Files.isDirectory(ports)) {
                found.add(name);
                loadBridgeNetfilter();
                set(settings.resolve("bridge/bridge-nf-call-iptables"));
                isolate(name, proxy);
                enableProxyArp(name);
                for (var port : ports(ports)) {
                    set(port.resolve("hairpin_mode"));
                }
            }
        }
        boolean changed = !found.equals(bridges);
        bridges = Set.copyOf(found);
        return changed;
    }

    /** Returns the bridges that {@link #prepare} has found. */
    Set<String> names() {
        return bridges;
    }

    /** Returns the rules for the bridges that {@link #prepare} has found. */
    List<NftElementClaim> claims(ProxySettings proxy) {
        var family = proxy.family();
        var chains = new HashSet<NftObject>();
        for (var name : bridges) {
            if (family == IpFamily.IPV6) {
                chains.add(new BridgeGuardChain(name, family, true));
            }
            if (!proxy.dualStack() && NftSyntax.isSupported(family.other())) {
                chains.add(new BridgeGuardChain(name, family.other(), false));
            }
        }
        return List.of(new NftElementClaim("bridges", List.of(), chains));
    }

    /**
     * Disables unused IPv6 and {@code route_localnet} on the bridge. CNI's portmap plugin enables
     * the latter, which can let Pods reach the host's 127.0.0.1.
     */
    private void isolate(String bridge, ProxySettings proxy) throws InterruptedException {
        set(
                settings.resolve("ipv4/conf").resolve(bridge).resolve("route_localnet"),
                false,
                Set.of("0"));
        if (proxy.family() == IpFamily.IPV4 && !proxy.dualStack()) {
            set(settings.resolve("ipv6/conf").resolve(bridge).resolve("disable_ipv6"));
        }
        set(interfaces.resolve(bridge).resolve("bridge/nf_call_ip6tables"));
    }

    /**
     * Enables proxy ARP, because Pods treat Pods on other hosts as on-link. Lowers the reply delay
     * from 800 ms to 10 ms.
     */
    private void enableProxyArp(String bridge) throws InterruptedException {
        set(settings.resolve("ipv4/conf").resolve(bridge).resolve("proxy_arp"));
        set(settings.resolve("ipv4/neigh").resolve(bridge).resolve("proxy_delay"), true, ROUNDED);
    }

    /**
     * Loads br_netfilter, without which Pod-to-Pod traffic bypasses all rules. If modprobe is not
     * permitted, triggers the load with an iptables match.
     */
    private void loadBridgeNetfilter() throws InterruptedException {
        var directory = settings.resolve("bridge");
        if (Files.isDirectory(directory) || failedSettings.contains(directory)) {
            return;
        }
        if (!host.run(List.of("modprobe", "br_netfilter"))) {
            for (var action : List.of("-A", "-D")) {
                host.run(List.of(RULE_WITH_MODULE.formatted(action).split(" ")));
            }
        }
        if (!Files.isDirectory(directory)) {
            failedSettings.add(directory);
            LOG.warn(
                    "Pods on this host may not reach each other through Services, and"
                            + " NetworkPolicies are not enforced between them: the kernel module"
                            + " br_netfilter cannot be loaded");
        }
    }

    /** Returns what the user must do if br_netfilter could not be loaded or enabled, or null. */
    @Nullable String problem() {
        var directory = settings.resolve("bridge");
        for (var program : List.of("iptables", "ip6tables")) {
            var global = directory.resolve("bridge-nf-call-" + program);
            if (!failedSettings.isEmpty()
                    && isOff(global)
                    && bridges.stream()
                            .anyMatch(name ->
                                    isOff(
                                            interfaces
                                                    .resolve(name)
                                                    .resolve("bridge/nf_call_" + program)))) {
                return BYPASS + "sudo sysctl net.bridge." + global.getFileName() + "=1";
            }
        }
        // Before Linux 5.3, only the host's network namespace has the directory.
        return failedSettings.contains(directory)
                        && !Files.isDirectory(directory)
                        && !Files.isDirectory(Path.of("/sys/module/br_netfilter"))
                ? NO_MODULE
                : null;
    }

    private static boolean isOff(Path flag) {
        try {
            return Files.readString(flag).strip().equals("0");
        } catch (IOException missing) {
            return false;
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
     * Sets a kernel flag. A failure is logged only once per file.
     *
     * @param accepted the current values for which the write is skipped
     */
    private void set(Path file, boolean on, Set<String> accepted) throws InterruptedException {
        try {
            if (!accepted.contains(Files.readString(file).strip())) {
                host.setKernelFlag(file, on);
            }
        } catch (IOException e) {
            if (Files.exists(file.getParent()) && failedSettings.add(file)) {
                LOG.warn(
                        "Services or Pod isolation may not work: {} cannot be set to {}: {}",
                        file,
                        on ? 1 : 0,
                        e.getMessage());
            }
        }
    }
}
