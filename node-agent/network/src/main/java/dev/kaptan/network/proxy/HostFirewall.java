package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets the cluster's traffic of one IP family pass the host's firewalls (ADR 106). A packet must be
 * accepted by every base chain, so the cluster's own table can only mark it. The firewalls get a
 * rule that accepts the mark.
 *
 * @param table the name of the cluster's nftables table, which is the comment of each rule
 */
public record HostFirewall(PrivilegedHostAccess host, String table, String podNetwork) {

    /**
     * The mark on packets of Pods and local nodes, and on those of the cluster to them. Those to
     * the host get it only for the cluster's own ports.
     */
    static final String MARK = "0x400";

    private static final List<String> IPTABLES_CHAINS = List.of("INPUT", "FORWARD", "OUTPUT");

    private static final Pattern TABLE =
            Pattern.compile("^table (\\S+) (\\S+) \\{.*?^}", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern BASE_CHAIN =
            Pattern.compile("chain (\\S+) \\{[^{}]*type filter hook (?:input|forward|output) ");

    /** A drop policy, or a rule that drops or rejects without a condition. */
    private static final Pattern DENIES_BY_DEFAULT =
            Pattern.compile(
                    "policy drop;|^\\s*((counter|log)\\b.* )?(drop|reject)\\b", Pattern.MULTILINE);

    private record Chain(String family, String table, String name) {

        List<String> command(String verb, String object, String... arguments) {
            var command = new ArrayList<>(List.of("nft", "-a", verb, object, family, table, name));
            command.addAll(List.of(arguments));
            return command;
        }
    }

    /**
     * Adds the rules that are missing.
     *
     * @param ports the keys of {@link HostFirewallPorts#PORTS}
     * @return what the user must do about a firewall that cannot be changed, or null
     */
    @Nullable String open(Collection<String> ports) throws InterruptedException {
        servicesRule().install();
        var opened = new HashSet<Chain>();
        for (var name : IPTABLES_CHAINS) {
            if (markRule(name).install()) {
                opened.add(new Chain(nftFamily(), "filter", name));
            }
        }
        String problem = null;
        for (var chain : foreignChains()) {
            if (!opened.contains(chain) && !open(chain) && !namesPodNetwork(chain)) {
                problem = advice(chain, ports);
            }
        }
        return problem;
    }

    /**
     * firewalld accepts the connections that DNAT has redirected, such as those to Services and
     * DNS. For a policy, {@code ANY} is every zone but not the host.
     */
    private String advice(Chain chain, Collection<String> ports) {
        var own =
                ports.stream()
                        .map(key -> key.replaceFirst("(\\w+) \\. (\\d+)", " --add-port=$2/$1"))
                        .sorted()
                        .collect(Collectors.joining());
        var commands =
                Stream.of(
                                "--new-zone=kaptan",
                                "--zone=kaptan --add-source=" + podNetwork,
                                "--zone=kaptan" + own,
                                "--new-policy=kaptan-pods",
                                "--policy=kaptan-pods --add-ingress-zone=kaptan",
                                "--policy=kaptan-pods --add-egress-zone=ANY",
                                "--policy=kaptan-pods --set-target=ACCEPT")
                        .map(options -> "firewall-cmd --permanent " + options + "; ")
                        .collect(Collectors.joining());
        return "the nftables table %s %s cannot be changed. There, forward the traffic from %s, and let it reach only the cluster's ports of this host; for firewalld, run %sfirewall-cmd --reload"
                .formatted(chain.family(), chain.table(), podNetwork, commands);
    }

    /**
     * Leaves a chain alone that accepts by default, such as one of kube-proxy or a CNI plugin.
     * Returns false if the rule is rejected, as in a table that a process owns.
     */
    private boolean open(Chain chain) throws InterruptedException {
        var rules = read(chain.command("list", "chain"));
        var rule = "meta mark and %s != 0 accept comment \"%s\"".formatted(MARK, table);
        return !DENIES_BY_DEFAULT.matcher(rules).find()
                || !ownHandles(rules).isEmpty()
                || host.run(chain.command("insert", "rule", rule));
    }

    /** Docker puts its bridges into a zone of firewalld that accepts their traffic. */
    private boolean namesPodNetwork(Chain chain) throws InterruptedException {
        var rules = read(List.of("nft", "list", "table", chain.family(), chain.table()));
        return rules.contains(podNetwork)
                || bridge().filter(name -> rules.contains('"' + name + '"')).isPresent();
    }

    private Optional<String> bridge() {
        try {
            var address = InetAddress.ofLiteral(ProxySettings.bridgeAddress(podNetwork));
            return Optional.ofNullable(NetworkInterface.getByInetAddress(address))
                    .map(NetworkInterface::getName);
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    /** Removes the rules, if any. */
    void remove() throws InterruptedException {
        servicesRule().remove();
        for (var name : IPTABLES_CHAINS) {
            markRule(name).remove();
        }
        for (var chain : foreignChains()) {
            for (var handle : ownHandles(read(chain.command("list", "chain")))) {
                host.run(chain.command("delete", "rule", "handle", handle));
            }
        }
    }

    private List<String> ownHandles(String rules) {
        return Pattern.compile("comment \"" + table + "\" # handle (\\d+)")
                .matcher(rules)
                .results()
                .map(rule -> rule.group(1))
                .toList();
    }

    /** Returns the base chains of other programs that filter this family. */
    private List<Chain> foreignChains() throws InterruptedException {
        return TABLE.matcher(read(List.of("nft", "list", "chains")))
                .results()
                .filter(each -> List.of("inet", nftFamily()).contains(each.group(1)))
                .filter(each -> !each.group(2).startsWith("kaptan") && !each.group(2).equals(table))
                .flatMap(each ->
                        BASE_CHAIN
                                .matcher(each.group())
                                .results()
                                .map(chain ->
                                        new Chain(each.group(1), each.group(2), chain.group(1))))
                .toList();
    }

    private String read(List<String> command) throws InterruptedException {
        return Objects.requireNonNullElse(host.output(command), "");
    }

    private String nftFamily() {
        return IpFamily.of(podNetwork).select("ip", "ip6");
    }

    private IptablesRule servicesRule() {
        return rule(
                IptablesRule.DOCKER_USER, "-d", podNetwork, "-m", "conntrack", "--ctstate", "DNAT");
    }

    private IptablesRule markRule(String chain) {
        return rule(chain, "-m", "mark", "--mark", MARK + "/" + MARK);
    }

    private IptablesRule rule(String chain, String... packets) {
        return new IptablesRule(host, IpFamily.of(podNetwork), chain, table, List.of(packets));
    }
}
