package dev.kaptan.benchmarks.network;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.http.BackendEndpoint;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/** The proxy of Ingresses and Gateways by itself; ends with its standard input. */
public final class IngressProxyProcess {

    static final String STARTED = "the process runs";

    /** Stands before the port on standard output, where log lines may be, too. */
    static final String READY = "answers at port ";

    private IngressProxyProcess() {}

    /**
     * @param words the ports of Pods at loopback addresses
     */
    public static void main(String[] words) throws Exception {
        var pods =
                Arrays.stream(words)
                        .map(port -> new BackendEndpoint("127.0.0.1", Integer.parseInt(port)))
                        .toList();
        System.out.println(STARTED);
        System.in.read();
        var next = new AtomicInteger();
        var everywhere = RoutingDecision.to(new ServiceBackend(new ObjectKey("default", "web"), null, 80));
        try (var proxy =
                new HttpProxyServer(
                        (target, tried) ->
                                pods.get(Math.floorMod(next.getAndIncrement(), pods.size())),
                        (from, to, port) -> true)) {
            System.out.println(READY + proxy.open(request -> everywhere, null));
            System.in.readAllBytes();
        }
    }
}
