package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.Rootless;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps the host's routes and its firewall open for the traffic of one service proxy. */
final class HostRouting {
    /** A firewall rewrites its rules when it reloads. */
    private static final Duration FIREWALL_PERIOD = Duration.ofMinutes(1);

    private static final Path ROUTE_LOCALNET =
            Path.of("/proc/sys/net/ipv4/conf/all/route_localnet");

    private final PrivilegedHostAccess host;
    private final ProxySettings settings;
    private final HostFirewall firewall;
    private final ServiceCidrRouteInstaller routes;
    private final List<PodRouteGuard> guards;
    private final AtomicBoolean routesChanged = new AtomicBoolean();
    private volatile String routeSources = "";
    private volatile @Nullable String firewallProblem;
    private boolean installed;

    /** From {@link System#nanoTime()}. */
    private long lastFirewallCheck;

    HostRouting(PrivilegedHostAccess host, ProxySettings settings) {
        this.host = host;
        this.settings = settings;
        this.firewall = new HostFirewall(host, settings.table(), settings.podNetwork());
        this.routes =
                new ServiceCidrRouteInstaller(host, settings.podNetwork(), settings.networks());
        this.guards =
                settings.bridgedNetworks().map(each -> new PodRouteGuard(host, each)).toList();
    }

    /**
     * Installs what is missing or due. Call it once the rules are written, and from the same thread
     * as {@link #invalidate}.
     */
    void ensure(Supplier<List<String>> openPorts) throws IOException, InterruptedException {
        if (!installed && settings.family() == IpFamily.IPV4 && Rootless.isEntered()) {
            // For node ports at 127.0.0.1. No firewall removes the rules of this network (ADR 134).
            host.setKernelFlag(ROUTE_LOCALNET, true);
        }
        if (routesChanged.getAndSet(false) || !installed) {
            routes.add();
            routeSources = routeSources();
            for (var guard : guards) {
                guard.ensure();
            }
        }
        if (!installed || System.nanoTime() - lastFirewallCheck >= FIREWALL_PERIOD.toNanos()) {
            firewallProblem = firewall.open(openPorts.get());
            lastFirewallCheck = System.nanoTime();
            installed = true;
        }
    }

    void invalidate() {
        installed = false;
    }

    /**
     * @param podCidrs those of this host's Node
     */
    void setLocalRanges(List<String> podCidrs) {
        var local =
                Stream.concat(podCidrs.stream(), Stream.ofNullable(settings.nodeNetwork()))
                        .map(IpPrefix::parseOrNull)
                        .filter(Objects::nonNull)
                        .toList();
        guards.forEach(guard -> guard.setLocalRanges(local));
    }

    /** Returns whether the host's routes have changed, so that {@link #ensure} has work. */
    boolean detectChange() {
        boolean changed =
                !routeSources().equals(routeSources)
                        || guards.stream().anyMatch(PodRouteGuard::isOutdated);
        if (changed) {
            routesChanged.set(true);
        }
        return changed;
    }

    private String routeSources() {
        return settings.bridgedNetworks().map(PodRouteGuard::sourceFor).toList()
                + " "
                + (PodRouteGuard.sourceFor(settings.serviceNetwork()) != null);
    }

    @Nullable String firewallProblem() {
        return firewallProblem;
    }
}
