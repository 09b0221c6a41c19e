package dev.kaptan.benchmarks.network;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.network.dns.NodeDns;

import java.nio.file.Path;
import java.time.Duration;

/** The DNS server of a node by itself; ends with its standard input. */
public final class NodeDnsProcess {

    /** Stands before the port on standard output, where log lines may be, too. */
    static final String READY = "answers at port ";

    private static final Duration LISTS_WITHIN = Duration.ofMinutes(1);

    private NodeDnsProcess() {}

    /**
     * @param words the address of an API server
     */
    public static void main(String[] words) throws Exception {
        try (var client = FakeServiceApiServer.connect(words[0]);
                var informers = new SharedInformers(client, SkippedObjectListener.toLog());
                var dns = NodeDns.start(informers, "cluster.local", Path.of("/dev/null"))) {
            informers.start();
            if (informers.awaitSync(LISTS_WITHIN)) {
                System.out.println(READY + dns.port());
                System.in.readAllBytes();
            }
        }
    }
}
