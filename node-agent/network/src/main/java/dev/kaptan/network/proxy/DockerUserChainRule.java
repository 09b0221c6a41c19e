package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;

/**
 * Lets packets through to Pods where a Docker engine guards its networks: it drops what it has not
 * forwarded itself. Its documentation gives users the chain DOCKER-USER for such exceptions.
 */
public final class DockerUserChainRule {

    private static final Logger LOG = LoggerFactory.getLogger(DockerUserChainRule.class);
    private static final String CHAIN = "DOCKER-USER";

    private final HostAccess host;
    private final List<String> rule;

    /**
     * @param comment tells apart what clusters on one host have put there
     * @param packets which ones to let through, as options of {@code iptables}
     */
    public DockerUserChainRule(HostAccess host, String comment, List<String> packets) {
        this.host = host;
        this.rule = new ArrayList<>(packets);
        rule.addAll(List.of("-m", "comment", "--comment", comment, "-j", "ACCEPT"));
    }

    /** Lets packets to Services through. */
    static DockerUserChainRule ofServices(HostAccess host, String table, String podNetwork) {
        return new DockerUserChainRule(
                host, table, List.of("-d", podNetwork, "-m", "conntrack", "--ctstate", "DNAT"));
    }

    /** Does nothing where there is no such chain, or where it has the exception already. */
    public void admit() throws InterruptedException {
        if (run("-S", List.of()) && !run("-C", rule) && !run("-I", rule)) {
            LOG.warn("other machines do not reach Pods: iptables takes no rule for {}", CHAIN);
        }
    }

    /** Removes the exception; there may be none. */
    public void forget() throws InterruptedException {
        while (run("-D", rule)) {
            // an interrupted start may have left several
        }
    }

    private boolean run(String action, List<String> options) throws InterruptedException {
        var command = new ArrayList<>(List.of("iptables", "-w", action, CHAIN));
        command.addAll(options);
        return host.run(command);
    }
}
