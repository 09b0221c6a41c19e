package dev.kaptan.benchmarks.network;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.network.dns.NodeDnsServer;

import java.nio.file.Path;
import java.time.Duration;

/** Runs a node's DNS server standalone. Exits when its standard input is closed. */
public final class NodeDnsProcess {

    /** The prefix of the output line that reports the port. */
    static final String READY = "listening on port ";

    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(1);

    private static final NodeDnsServer.Settings SETTINGS =
            new NodeDnsServer.Settings(
                    "cluster.local", "127.0.0.1", "127.0.0.1", Path.of("/dev/null"), null);

    private NodeDnsProcess() {}

    /** Starts the DNS server. The only argument is the address of an API server. */
    public static void main(String[] args) throws Exception {
        try (var client = FakeServiceApiServer.connect(args[0]);
                var informers = new SharedInformers(client, SkippedObjectListener.toLog());
                var dns = NodeDnsServer.start(informers, null, SETTINGS, (_, _, _) -> {})) {
            informers.start();
            if (informers.awaitSync(SYNC_TIMEOUT)) {
                System.out.println(READY + dns.port());
                System.in.readAllBytes();
            }
        }
    }
}
