package dev.kaptan.network.dns;

import dev.kaptan.network.dns.Corefile.Directive;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The rewrites, templates and hosts that a project has written for CoreDNS. Immutable once it has
 * been read.
 */
final class CoreDnsRules {

    /** What the Corefiles of kubeadm and k3s have, and what changes no response. */
    private static final String USUAL =
            "(errors|health|ready|kubernetes|prometheus|cache|loop|reload|loadbalance|log)( .*)?"
                    + "|forward \\. /etc/resolv\\.conf|import /etc/coredns/custom/.*";

    private record Server(List<NameRewrite> rewrites, List<NameTemplate> templates) {}

    private final Map<Name, Server> servers = new HashMap<>();
    private final StringBuilder hosts = new StringBuilder();

    /**
     * Adds the data of the ConfigMap {@code coredns}, or of k3s's {@code coredns-custom}.
     *
     * @param problems receives a message for each part that is skipped
     */
    void read(Map<String, String> data, Consumer<String> problems) {
        new TreeMap<>(data)
                .forEach((key, text) ->
                        DnsConfig.skipIfInvalid(
                                key,
                                problems,
                                () -> {
                                    if (key.equals("NodeHosts")) {
                                        addHosts(text, problems);
                                    } else if (key.endsWith(".override")) {
                                        readServer(
                                                new Directive(List.of("."), Corefile.parse(text)),
                                                problems);
                                    } else if (key.equals("Corefile") || key.endsWith(".server")) {
                                        Corefile.parse(text)
                                                .forEach(server -> readServer(server, problems));
                                    } else {
                                        throw new IllegalArgumentException(
                                                "the supported keys are Corefile, NodeHosts,"
                                                        + " *.override and *.server");
                                    }
                                }));
    }

    private void readServer(Directive block, Consumer<String> problems) {
        if (block.toString().matches(USUAL)) {
            return;
        }
        if (block.block().isEmpty() && !block.name().equals(".")) {
            problems.accept(block + ": expected ZONE { ... }");
            return;
        }
        var server = new Server(new ArrayList<>(), new ArrayList<>());
        block.block()
                .forEach(each ->
                        DnsConfig.skipIfInvalid(
                                each.toString(), problems, () -> read(each, server, problems)));
        for (var zone : block.words()) {
            var known =
                    servers.computeIfAbsent(
                            DnsRecords.name(zone.replaceAll("^dns://|(:53)?,?$", "")),
                            _ -> new Server(new ArrayList<>(), new ArrayList<>()));
            known.rewrites().addAll(server.rewrites());
            known.templates().addAll(server.templates());
        }
    }

    private void read(Directive plugin, Server server, Consumer<String> problems) {
        switch (plugin.name()) {
            case "rewrite" ->
                    server.rewrites()
                            .add(
                                    NameRewrite.parse(
                                            Stream.concat(
                                                            plugin.arguments().stream(),
                                                            plugin.block().stream()
                                                                    .flatMap(line ->
                                                                            line.words().stream()))
                                                    .toList()));
            case "template" -> server.templates().add(NameTemplate.parse(plugin));
            case "hosts" ->
                    plugin.block().stream()
                            .filter(line ->
                                    !line.name().matches("fallthrough|ttl|reload|no_reverse"))
                            .forEach(line -> addHosts(line.toString(), problems));
            default -> {
                if (!plugin.toString().matches(USUAL)) {
                    throw new IllegalArgumentException(
                            "the built-in server has only rewrite, template and hosts; the"
                                    + " ConfigMap kube-dns sets name servers");
                }
            }
        }
    }

    private void addHosts(String text, Consumer<String> problems) {
        var _ = StaticHosts.parse(text, problems);
        hosts.append(text).append('\n');
    }

    /** Returns text in the format of hosts(5). */
    String hosts() {
        return hosts.toString();
    }

    /** As in CoreDNS, only the server with the longest zone gets a query. */
    private @Nullable Server serverOf(Name name) {
        return servers.isEmpty()
                ? null
                : servers.entrySet().stream()
                        .filter(each -> name.subdomain(each.getKey()))
                        .max(Comparator.comparingInt(each -> each.getKey().labels()))
                        .map(Map.Entry::getValue)
                        .orElse(null);
    }

    /** Returns the name whose records the response has, which is the same one without a rule. */
    Name rewrite(Name name) {
        var server = serverOf(name);
        var current = name;
        for (var rule : server == null ? List.<NameRewrite>of() : server.rewrites()) {
            var next = rule.apply(current.canonicalize().toString());
            if (next != null) {
                current = DnsRecords.name(next);
                if (!rule.continues()) {
                    break;
                }
            }
        }
        return current;
    }

    /** Returns the templates for a name, of any type. */
    List<NameTemplate> templates(Name name) {
        var server = serverOf(name);
        return server == null
                ? List.of()
                : server.templates().stream().filter(each -> each.covers(name)).toList();
    }
}
