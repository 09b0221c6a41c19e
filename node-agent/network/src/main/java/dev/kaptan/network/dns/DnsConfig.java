package dev.kaptan.network.dns;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;
import org.xbill.DNS.SimpleResolver;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The contents of the ConfigMap {@code kube-system/kube-dns}. {@code stubDomains} and {@code
 * upstreamNameservers} have the format of upstream's kube-dns.
 *
 * @param servers the name servers by domain; those of the root replace the host's
 */
record DnsConfig(StaticHosts hosts, Map<Name, List<InetSocketAddress>> servers) {

    private static final String HOSTS = "hosts";
    private static final String STUB_DOMAINS = "stubDomains";
    private static final String UPSTREAM = "upstreamNameservers";

    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+)):(\\d{1,5})");

    DnsConfig {
        servers = Map.copyOf(servers);
    }

    /**
     * Parses a ConfigMap's data.
     *
     * @param problems receives a message for each part that is skipped
     */
    static DnsConfig parse(
            Map<String, String> data, Name clusterDomain, Consumer<String> problems) {
        var servers = new HashMap<Name, List<InetSocketAddress>>();
        var unparsed = new HashSet<>(Set.of(UPSTREAM, STUB_DOMAINS));
        unparsed.retainAll(data.keySet());
        data.forEach((key, value) ->
                skipIfInvalid(
                        key,
                        problems,
                        () -> {
                            switch (key) {
                                case HOSTS -> {}
                                case UPSTREAM -> servers.put(Name.root, addresses(json(value)));
                                case STUB_DOMAINS ->
                                        servers.putAll(stubDomains(value, clusterDomain, problems));
                                default ->
                                        throw new IllegalArgumentException(
                                                "the supported keys are %s, %s and %s"
                                                        .formatted(HOSTS, STUB_DOMAINS, UPSTREAM));
                            }
                            unparsed.remove(key);
                        }));
        if (!unparsed.isEmpty()) {
            // Any name may be a private one, which must not go to other servers.
            servers.put(Name.root, List.of());
        }
        return new DnsConfig(StaticHosts.parse(data.getOrDefault(HOSTS, ""), problems), servers);
    }

    private static Map<Name, List<InetSocketAddress>> stubDomains(
            String text, Name clusterDomain, Consumer<String> problems) {
        if (!(json(text) instanceof Map<?, ?> domains)) {
            throw new IllegalArgumentException(
                    "expected a JSON object, such as {\"corp.example\": [\"192.0.2.53\"]}");
        }
        var servers = new HashMap<Name, List<InetSocketAddress>>();
        domains.forEach((key, value) ->
                skipIfInvalid(
                        STUB_DOMAINS + ": " + key,
                        problems,
                        () -> {
                            var domain = DnsRecords.name(key.toString());
                            if (domain.subdomain(clusterDomain)) {
                                throw new IllegalArgumentException(
                                        "the domain is the cluster's own");
                            }
                            // With invalid servers, its names must not go to other servers.
                            servers.put(domain, List.of());
                            servers.put(domain, addresses(value));
                        }));
        return servers;
    }

    static void skipIfInvalid(String part, Consumer<String> problems, Runnable parse) {
        try {
            parse.run();
        } catch (IllegalArgumentException e) {
            problems.accept(part + ": " + e.getMessage());
        }
    }

    private static @Nullable Object json(String text) {
        try {
            return JsonMapper.shared().readValue(text, Object.class);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("not valid JSON", e);
        }
    }

    private static List<InetSocketAddress> addresses(@Nullable Object value) {
        if (!(value instanceof List<?> list) || list.isEmpty()) {
            throw new IllegalArgumentException(
                    "expected a JSON list of servers, such as [\"192.0.2.53\"]");
        }
        var addresses = new ArrayList<InetSocketAddress>();
        list.forEach(each -> addresses.add(address(String.valueOf(each))));
        return List.copyOf(addresses);
    }

    private static InetSocketAddress address(String text) {
        var parts = WITH_PORT.matcher(text);
        boolean hasPort = parts.matches();
        var address =
                DnsRecords.parseAddress(
                        hasPort ? parts.group(parts.group(1) == null ? 2 : 1) : text);
        if (address == null) {
            throw new IllegalArgumentException(
                    text + " is not an IP address with an optional port");
        }
        return new InetSocketAddress(
                address, hasPort ? Integer.parseInt(parts.group(3)) : SimpleResolver.DEFAULT_PORT);
    }

    /** Returns the servers of the longest domain that has the name; null if the host's apply. */
    @Nullable List<InetSocketAddress> serversFor(Name name) {
        return servers.entrySet().stream()
                .filter(each -> name.subdomain(each.getKey()))
                .max(Comparator.comparingInt(each -> each.getKey().labels()))
                .map(Map.Entry::getValue)
                .orElse(null);
    }
}
