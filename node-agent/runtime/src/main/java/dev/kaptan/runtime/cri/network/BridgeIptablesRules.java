package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.adapter.ProcessResult;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The host's rules for packets of Pods: a Docker engine on the same host drops what it does not
 * know, and packets to other hosts need the host's address.
 */
final class BridgeIptablesRules {

    private static final Logger LOG = LoggerFactory.getLogger(BridgeIptablesRules.class);

    /** Firewalls drop foreign rules when they are reloaded. */
    private static final Duration LONGEST_TRUST = Duration.ofMinutes(5);

    /**
     * @param options behind the name of the chain
     */
    private record IptablesRule(String table, String chain, List<String> options) {}

    private final Path iptables;
    private final List<IptablesRule> rules;
    private final AtomicLong trustedUntil = new AtomicLong(System.nanoTime());

    BridgeIptablesRules(CniSettings.Bridge settings) {
        var bridge = settings.bridge();
        this.iptables = settings.iptables();
        this.rules =
                List.of(
                        rule("filter", "FORWARD", "-i", bridge, "-j", "ACCEPT"),
                        rule("filter", "FORWARD", "-o", bridge, "-j", "ACCEPT"),
                        rule(
                                "nat",
                                "POSTROUTING",
                                "-s",
                                settings.clusterCidr().toString(),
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
        return ProcessResult.of(iptables.toString(), "--version").succeeded();
    }

    /**
     * Puts back what is missing; cheap when it was called a moment ago. What fails is tried again
     * by the next call: an engine of Kaptan's own brings the command some seconds after the start.
     */
    void keep() {
        long now = System.nanoTime();
        long until = trustedUntil.get();
        if (now - until >= 0
                && trustedUntil.compareAndSet(until, now + LONGEST_TRUST.toNanos())
                && !ensureAll()) {
            trustedUntil.set(now);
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
        return ProcessResult.of(command.toArray(String[]::new));
    }
}
