package dev.kaptan.runtime.cri.network;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Maintains the host's iptables rules for the Pod traffic of one IP family. They accept traffic
 * that a Docker engine on the same host would drop, and masquerade outgoing packets.
 */
final class BridgeIptablesRules {

    private static final Logger LOG = LoggerFactory.getLogger(BridgeIptablesRules.class);

    /** The interval for restoring rules that a firewall reload has removed. */
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(5);

    /**
     * One iptables rule.
     *
     * @param options the arguments after the chain name
     */
    private record IptablesRule(String table, String chain, List<String> options) {}

    private final Path iptables;
    private final List<IptablesRule> rules = new ArrayList<>();
    private final AtomicLong nextCheck = new AtomicLong(System.nanoTime());

    BridgeIptablesRules(CniSettings.Bridge settings, IpPrefix subnet) {
        var bridge = settings.bridge();
        this.iptables =
                subnet.family()
                        .select(
                                settings.iptables(),
                                settings.iptables().resolveSibling("ip6tables"));
        Stream.concat(Stream.of(bridge), Stream.ofNullable(settings.nodeBridge()))
                .forEach(device -> {
                    rules.add(rule("filter", "FORWARD", "-i", device, "-j", "ACCEPT"));
                    rules.add(rule("filter", "FORWARD", "-o", device, "-j", "ACCEPT"));
                });
        rules.add(
                rule(
                        "nat",
                        "POSTROUTING",
                        "-s",
                        subnet.toString(),
                        "!",
                        "-o",
                        bridge,
                        "-j",
                        "MASQUERADE"));
    }

    private static IptablesRule rule(String table, String chain, String... options) {
        return new IptablesRule(table, chain, List.of(options));
    }

    boolean canMapPorts() {
        return Program.of(iptables.toString(), "--version").run().succeeded();
    }

    /**
     * Restores missing rules, at most once per recheck interval. After a failure the next call
     * retries, because the embedded engine may still be installing iptables.
     */
    void ensurePeriodically() {
        long now = System.nanoTime();
        long until = nextCheck.get();
        if (now - until >= 0
                && nextCheck.compareAndSet(until, now + RECHECK_INTERVAL.toNanos())
                && !ensureAll()) {
            nextCheck.set(now);
        }
    }

    private boolean ensureAll() {
        if (iptables.isAbsolute() && !Files.exists(iptables)) {
            return false;
        }
        boolean all = true;
        for (var rule : rules) {
            all &= ensure(rule);
        }
        return all;
    }

    private boolean ensure(IptablesRule rule) {
        if (iptables("-C", rule).succeeded()) {
            return true;
        }
        var outcome = iptables("-I", rule);
        if (!outcome.succeeded()) {
            LOG.warn(
                    "Pods may not reach other hosts: the rule {} cannot be set ({})",
                    String.join(" ", rule.options()),
                    outcome.reason());
        }
        return outcome.succeeded();
    }

    private ProcessResult iptables(String action, IptablesRule rule) {
        var command =
                new ArrayList<String>(
                        List.of(
                                iptables.toString(),
                                "-w",
                                "-t",
                                rule.table(),
                                action,
                                rule.chain()));
        command.addAll(rule.options());
        return Program.of(command).run();
    }
}
