package dev.kaptan.benchmarks.network;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.http.Destination;
import dev.kaptan.network.http.ProxyServer;
import dev.kaptan.network.http.Server;
import dev.kaptan.network.http.Target;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/** The proxy of Ingresses and Gateways by itself; ends with its standard input. */
public final class WebProxyProcess {

    static final String STARTED = "the process runs";

    /** Stands before the port on standard output, where log lines may be, too. */
    static final String READY = "answers at port ";

    private WebProxyProcess() {}

    /**
     * @param words the ports of Pods at loopback addresses
     */
    public static void main(String[] words) throws Exception {
        var pods =
                Arrays.stream(words)
                        .map(port -> new Server("127.0.0.1", Integer.parseInt(port)))
                        .toList();
        System.out.println(STARTED);
        System.in.read();
        var next = new AtomicInteger();
        var everywhere = Destination.to(new Target(new ObjectKey("default", "web"), null, 80));
        try (var proxy =
                new ProxyServer(
                        (target, tried) ->
                                pods.get(Math.floorMod(next.getAndIncrement(), pods.size())),
                        (from, to, port) -> true)) {
            System.out.println(READY + proxy.open(request -> everywhere, null));
            System.in.readAllBytes();
        }
    }
}
