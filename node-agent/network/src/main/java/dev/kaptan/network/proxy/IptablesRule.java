package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;

/** An accept rule in a chain of iptables. */
public final class IptablesRule {

    private static final Logger LOG = LoggerFactory.getLogger(IptablesRule.class);

    /**
     * The documented place for exceptions from Docker's rules, which drop packets to Pods that
     * Docker did not forward itself.
     */
    public static final String DOCKER_USER = "DOCKER-USER";

    /** The raw table's chain, where Docker 28 drops what other hosts route to a container. */
    public static final String RAW_PREROUTING = "PREROUTING";

    private final PrivilegedHostAccess host;
    private final String program;
    private final String chain;
    private final List<String> rule;

    /**
     * Creates the rule.
     *
     * @param comment distinguishes the rules of clusters on the same host
     * @param packets the {@code iptables} options that match the packets to accept
     */
    public IptablesRule(
            PrivilegedHostAccess host,
            IpFamily family,
            String chain,
            String comment,
            List<String> packets) {
        this.host = host;
        this.program = family.select("iptables", "ip6tables");
        this.chain = chain;
        this.rule = new ArrayList<>(packets);
        rule.addAll(List.of("-m", "comment", "--comment", comment, "-j", "ACCEPT"));
    }

    /**
     * Adds the rule, unless the chain is missing or already has it. It goes first, except in
     * FORWARD, where Docker's isolation of its networks must stay in effect.
     *
     * @return whether the chain has the rule
     */
    public boolean install() throws InterruptedException {
        if (run("-C", rule)) {
            return true;
        }
        if (!run("-S", List.of())) {
            return false;
        }
        boolean added = run(chain.equals("FORWARD") ? "-A" : "-I", rule);
        if (!added) {
            LOG.warn(
                    "the firewall may drop Pod traffic: {} rejected a rule for {}", program, chain);
        }
        return added;
    }

    /** Removes the rule if it exists. */
    public void remove() throws InterruptedException {
        while (run("-D", rule)) {
            // Repeat, because an interrupted start may have left duplicate rules.
        }
    }

    private boolean run(String action, List<String> options) throws InterruptedException {
        var command = new ArrayList<>(List.of(program, "-w", action, chain));
        if (chain.equals(RAW_PREROUTING)) {
            command.addAll(List.of("-t", "raw"));
        }
        command.addAll(options);
        return host.run(command);
    }
}
