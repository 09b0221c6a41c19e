package dev.kaptan.benchmarks.network;

import dev.kaptan.network.http.BackendEndpoint;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.plugin.cache.ObjectKey;

import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the Ingress and Gateway proxy standalone. Exits when its standard input is closed. */
public final class IngressProxyProcess {

    static final String STARTED = "the process has started";

    /** The prefix of the output line that reports the port. */
    static final String READY = "listening on port ";

    private IngressProxyProcess() {}

    /** Starts the proxy. The arguments are the loopback ports of the backend Pods. */
    public static void main(String[] args) throws Exception {
        var pods =
                Arrays.stream(args)
                        .map(port -> new BackendEndpoint("127.0.0.1", Integer.parseInt(port)))
                        .toList();
        // An agent has its logging before it has a proxy, so that memory does not count.
        LoggerFactory.getLogger(IngressProxyProcess.class).debug(STARTED);
        System.out.println(STARTED);
        System.in.read();
        var next = new AtomicInteger();
        var everywhere =
                RoutingDecision.forwardTo(
                        new ServiceBackend(new ObjectKey("default", "web"), null, 80));
        try (var proxy =
                new HttpProxyServer(
                        (serviceBackend, tried) ->
                                pods.get(Math.floorMod(next.getAndIncrement(), pods.size())),
                        (_, _, _) -> true)) {
            System.out.println(READY + proxy.open(request -> everywhere, null));
            System.in.readAllBytes();
        }
    }
}
