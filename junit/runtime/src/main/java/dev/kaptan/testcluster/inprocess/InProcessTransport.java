package dev.kaptan.testcluster.inprocess;

import dev.kaptan.api.engine.endpoints.loopback.ApiCall;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.testcluster.gateway.Caller;
import dev.kaptan.testcluster.gateway.ClusterGateway;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Opens clients that call the gateway on their own thread, and tracks their watches. */
public final class InProcessTransport implements AutoCloseable {

    private final ClusterGateway gateway;
    private final Set<WatchInputStream> watches = ConcurrentHashMap.newKeySet();
    private final AtomicLong requests = new AtomicLong();

    public InProcessTransport(ClusterGateway gateway) {
        this.gateway = gateway;
    }

    /** Opens a client. It needs no closing once this transport is closed. */
    public KubernetesClient client(Caller caller) {
        return KubernetesClientFactory.over(new InProcessHttpClient.Factory(this, caller));
    }

    ApiResponse serve(Caller caller, ApiCall call) throws InterruptedException {
        requests.incrementAndGet();
        return gateway.serve(caller, call);
    }

    InputStream open(ApiResponse.Watch watch) {
        var stream = new WatchInputStream(watch.frames(), watches::remove);
        watches.add(stream);
        stream.start();
        return stream;
    }

    /** Returns the number of requests so far. */
    public long requests() {
        return requests.get();
    }

    /** Returns whether the reader of every watch has handled all events and waits for more. */
    public boolean isIdle() {
        return watches.stream().allMatch(WatchInputStream::isIdle);
    }

    @Override
    public void close() {
        watches.forEach(WatchInputStream::close);
    }
}
