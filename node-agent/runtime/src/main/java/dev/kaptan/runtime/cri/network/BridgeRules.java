package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.adapter.Execution;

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
final class BridgeRules {

    private static final Logger LOG = LoggerFactory.getLogger(BridgeRules.class);

    /** Firewalls drop foreign rules when they are reloaded. */
    private static final Duration LONGEST_TRUST = Duration.ofMinutes(5);

    /**
     * @param options behind the name of the chain
     */
    private record Rule(String table, String chain, List<String> options) {}

    private final Path iptables;
    private final List<Rule> rules;
    private final AtomicLong trustedUntil = new AtomicLong(System.nanoTime());

    BridgeRules(CniSettings.Bridge settings) {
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

    private static Rule rule(String table, String chain, String... options) {
        return new Rule(table, chain, List.of(options));
    }

    boolean canMapPorts() {
        return Execution.of(iptables.toString(), "--version").succeeded();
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

    private boolean ensure(Rule rule) {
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

    private Execution iptables(String action, Rule rule) {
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
        return Execution.of(command.toArray(String[]::new));
    }
}
