package dev.kaptan.network.dns;

import dev.kaptan.linux.Enclosure;
import dev.kaptan.linux.NodeNamespace;
import dev.kaptan.service.FileLimit;

import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Forwards a query to the servers of its stub domain, or else to those in the host's {@code
 * resolv.conf(5)}. Thread-safe.
 */
final class ForwardingResolver implements UpstreamResolver {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** How long a server that did not respond is tried last. */
    private static final Duration PENALTY = Duration.ofSeconds(30);

    static {
        // dnsjava would stop with the JVM's first shutdown hook, while preStop hooks still need it.
        System.setProperty("dnsjava.nio.register_shutdown_hook", "false");
    }

    private final Supplier<DnsConfig> config;
    private final Path resolvConf;

    /** When each silent server last failed, from {@link System#nanoTime()}. */
    private final Map<InetSocketAddress, Long> silent = new ConcurrentHashMap<>();

    ForwardingResolver(Supplier<DnsConfig> config, Path resolvConf) {
        this.config = config;
        this.resolvConf = resolvConf;
    }

    /** Tries each name server in turn, so that a dead one delays only a few queries. */
    @Override
    public Message resolve(Message question, boolean overTcp) throws IOException {
        var configured = config.get().serversFor(question.getQuestion().getName());
        IOException last = new IOException("there is no valid name server for this name");
        Message failure = null;
        for (var server : silentLast(configured == null ? hostServers() : configured)) {
            if (failure != null && silent.containsKey(server)) {
                break;
            }
            try {
                var response = send(server, question, overTcp);
                silent.remove(server);
                if (response.getRcode() != Rcode.SERVFAIL && response.getRcode() != Rcode.REFUSED) {
                    return response;
                }
                failure = response; // the host's own resolver would try the next server too
            } catch (IOException e) {
                silent.put(server, System.nanoTime());
                last = e;
            }
        }
        if (failure == null) {
            throw last;
        }
        return failure;
    }

    private List<InetSocketAddress> silentLast(List<InetSocketAddress> servers) {
        silent.values().removeIf(since -> System.nanoTime() - since > PENALTY.toNanos());
        var first = new ArrayList<InetSocketAddress>();
        var last = new ArrayList<InetSocketAddress>();
        servers.forEach(server -> (silent.containsKey(server) ? last : first).add(server));
        first.addAll(last);
        return first;
    }

    private static Message send(InetSocketAddress server, Message question, boolean overTcp)
            throws IOException {
        var resolver = new SimpleResolver(server);
        if (NodeNamespace.isEntered() || Enclosure.isOpen()) {
            resolver.setIoClientFactory(new HostSocketTransport());
        }
        resolver.setTimeout(TIMEOUT);
        resolver.setTCP(overTcp);
        resolver.setIgnoreTruncation(true);
        resolver.setEDNS(null); // or it would accept more than the client does
        return resolver.send(question);
    }

    /** Rereads resolv.conf every time, because a laptop may change networks. */
    private List<InetSocketAddress> hostServers() throws IOException {
        return FileLimit.SETTINGS.readLines(resolvConf).stream()
                .map(line -> line.strip().split("\\s+"))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .map(words -> new InetSocketAddress(words[1], SimpleResolver.DEFAULT_PORT))
                .filter(server -> !server.isUnresolved())
                .toList();
    }
}
