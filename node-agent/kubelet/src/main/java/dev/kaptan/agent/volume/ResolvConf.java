package dev.kaptan.agent.volume;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.linux.NodeNamespace;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodDNSConfigOption;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;

/** The contents of a Pod's {@code /etc/resolv.conf}, built like upstream's dns.Configurer does. */
record ResolvConf(List<String> nameservers, List<String> searches, List<String> options) {

    /** The maximum number of nameservers. Resolvers ignore any further ones. */
    private static final int MAX_NAMESERVERS = 3;

    private static final int MAX_SEARCH_PATHS = 32;
    private static final int MAX_SEARCH_LIST_CHARS = 2048;

    /**
     * Builds a Pod's resolver configuration from its {@code dnsPolicy} and {@code dnsConfig}.
     *
     * @param hostFile the contents of the node's {@code resolv.conf}
     * @param cluster the cluster DNS settings; if they list no servers, {@code ClusterFirst} uses
     *     the node's configuration
     */
    static ResolvConf of(Pod pod, String hostFile, ClusterDnsSettings cluster) {
        var base = base(pod, hostFile, cluster);
        var config = pod.getSpec().getDnsConfig();
        return config == null
                ? base
                : new ResolvConf(
                        union(base.nameservers, config.getNameservers()),
                        union(base.searches, config.getSearches()),
                        options(base.options, config.getOptions()));
    }

    private static ResolvConf base(Pod pod, String hostFile, ClusterDnsSettings cluster) {
        var policy = Objects.requireNonNullElse(pod.getSpec().getDnsPolicy(), "ClusterFirst");
        boolean ofNode =
                policy.equals("Default")
                        || cluster.servers().isEmpty()
                        || PodAccessors.usesHostNetwork(pod)
                                && !policy.equals("ClusterFirstWithHostNet");
        if (policy.equals("None")) {
            return new ResolvConf(List.of(), List.of(), List.of());
        }
        var node = parse(hostFile);
        if (ofNode
                && !cluster.servers().isEmpty()
                && node.isOnLoopback()
                && (!PodAccessors.usesHostNetwork(pod) || NodeNamespace.isEntered())) {
            // The Pod lacks the host's loopback. The cluster's server forwards to the host's.
            return new ResolvConf(cluster.servers(), node.searches, node.options);
        }
        return ofNode
                ? node
                : new ResolvConf(
                        cluster.servers(),
                        union(cluster.searches(pod.getMetadata().getNamespace()), node.searches),
                        List.of("ndots:5"));
    }

    /** Returns whether all servers are local stubs, as those of Docker and systemd-resolved are. */
    private boolean isOnLoopback() {
        return !nameservers.isEmpty()
                && nameservers.stream()
                        .allMatch(server -> server.startsWith("127.") || server.equals("::1"));
    }

    private static ResolvConf parse(String text) {
        var nameservers = new ArrayList<String>();
        List<String> searches = List.of();
        var options = new ArrayList<String>();
        for (var line : text.lines().toList()) {
            var words = Arrays.asList(line.strip().split("\\s+"));
            var rest = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" -> nameservers.addAll(rest.subList(0, Math.min(1, rest.size())));
                case "search" ->
                        searches =
                                rest.stream()
                                        .map(domain -> domain.replaceFirst("\\.$", ""))
                                        .filter(domain -> !domain.isEmpty())
                                        .toList();
                case "options" -> options.addAll(rest);
                default -> {
                    // Skip comments and obsolete directives.
                }
            }
        }
        return new ResolvConf(nameservers, searches, options);
    }

    private static List<String> union(List<String> base, List<String> more) {
        var all = new LinkedHashSet<>(base);
        all.addAll(more);
        return List.copyOf(all);
    }

    /** Merges resolver options. A Pod's option replaces a base option of the same name. */
    private static List<String> options(List<String> base, List<PodDNSConfigOption> own) {
        var options = new ArrayList<>(base);
        for (var option : own) {
            options.removeIf(old -> old.split(":", 2)[0].equals(option.getName()));
            options.add(
                    option.getValue() == null || option.getValue().isEmpty()
                            ? option.getName()
                            : option.getName() + ":" + option.getValue());
        }
        return options;
    }

    /** Returns a copy that is truncated to the limits on nameservers and search domains. */
    ResolvConf truncated() {
        var fitting = new ArrayList<String>();
        int length = -1;
        for (var search : searches) {
            length += search.length() + 1;
            if (fitting.size() == MAX_SEARCH_PATHS || length > MAX_SEARCH_LIST_CHARS) {
                break;
            }
            fitting.add(search);
        }
        int servers = Math.min(MAX_NAMESERVERS, nameservers.size());
        return new ResolvConf(nameservers.subList(0, servers), fitting, options);
    }

    /** Returns warnings about the entries that were dropped when {@code whole} was truncated. */
    List<String> truncationWarnings(ResolvConf whole) {
        var omissions = new ArrayList<String>();
        if (nameservers.size() < whole.nameservers.size()) {
            omissions.add(
                    "Nameserver limits were exceeded, some nameservers have been omitted, the"
                            + " applied nameserver line is: "
                            + String.join(" ", nameservers));
        }
        if (searches.size() < whole.searches.size()) {
            omissions.add(
                    "Search Line limits were exceeded, some search paths have been omitted, the"
                            + " applied search line is: "
                            + String.join(" ", searches));
        }
        return omissions;
    }

    String text() {
        var text = new StringBuilder();
        if (!searches.isEmpty()) {
            text.append("search ").append(String.join(" ", searches)).append('\n');
        }
        nameservers.forEach(server -> text.append("nameserver ").append(server).append('\n'));
        if (!options.isEmpty()) {
            text.append("options ").append(String.join(" ", options)).append('\n');
        }
        return text.toString();
    }
}
