package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;

/**
 * An accept rule in Docker's DOCKER-USER chain, the documented place for exceptions. Without it,
 * Docker drops packets to Pods that it did not forward itself.
 */
public final class DockerUserChainRule {

    private static final Logger LOG = LoggerFactory.getLogger(DockerUserChainRule.class);
    private static final String CHAIN = "DOCKER-USER";

    private final PrivilegedHostAccess host;
    private final String program;
    private final List<String> rule;

    /**
     * Creates the rule.
     *
     * @param comment distinguishes the rules of clusters on the same host
     * @param packets the {@code iptables} options that match the packets to accept
     */
    public DockerUserChainRule(
            PrivilegedHostAccess host, IpFamily family, String comment, List<String> packets) {
        this.host = host;
        this.program = family.select("iptables", "ip6tables");
        this.rule = new ArrayList<>(packets);
        rule.addAll(List.of("-m", "comment", "--comment", comment, "-j", "ACCEPT"));
    }

    /** Returns the rule that accepts Service traffic. */
    static DockerUserChainRule ofServices(
            PrivilegedHostAccess host, String table, String podNetwork) {
        return new DockerUserChainRule(
                host,
                IpFamily.of(podNetwork),
                table,
                List.of("-d", podNetwork, "-m", "conntrack", "--ctstate", "DNAT"));
    }

    /** Inserts the rule, unless the chain is missing or already has it. */
    public void install() throws InterruptedException {
        if (run("-S", List.of()) && !run("-C", rule) && !run("-I", rule)) {
            LOG.warn("other hosts cannot reach Pods: {} rejected a rule for {}", program, CHAIN);
        }
    }

    /** Removes the rule if it exists. */
    public void remove() throws InterruptedException {
        while (run("-D", rule)) {
            // Repeat, because an interrupted start may have left duplicate rules.
        }
    }

    private boolean run(String action, List<String> options) throws InterruptedException {
        var command = new ArrayList<>(List.of(program, "-w", action, CHAIN));
        command.addAll(options);
        return host.run(command);
    }
}
