package dev.kaptan.benchmarks.network;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.proxy.NftRuleSource;
import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ServiceProxy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;

/** Runs the service proxy as the node agent does, starting it after its informers have synced. */
final class ServiceProxyFixture implements AutoCloseable {

    static final String TABLE = "kaptan";

    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(2);

    private final KubernetesClient client;
    private final SharedInformers informers;
    private final ControllerFactory controllers;
    private final ServiceProxy proxy;

    ServiceProxyFixture(String url, PrivilegedHostAccess host) throws InterruptedException {
        var clock = InstantSource.system();
        client = FakeServiceApiServer.connect(url);
        informers = new SharedInformers(client, SkippedObjectListener.toLog());
        controllers = new ControllerFactory(new SimpleMeterRegistry(), clock, "benchmark");
        proxy =
                ServiceProxy.on(
                        host,
                        marks -> {},
                        new ProxySettings(
                                TABLE,
                                SampleServices.POD_NETWORK,
                                SampleServices.SERVICE_NETWORK,
                                null,
                                Set.of(SampleServices.NODE),
                                null,
                                true),
                        informers,
                        controllers,
                        NftRuleSource.NONE,
                        () -> "",
                        new WarningEventReporter((object, reason, message) -> {}, clock));
        informers.start();
        if (!informers.awaitSync(SYNC_TIMEOUT)) {
            throw new IllegalStateException("the informers did not sync within " + SYNC_TIMEOUT);
        }
    }

    void start() {
        proxy.start();
    }

    /** Stops the proxy but leaves its nftables rules in place, as the node agent does on exit. */
    @Override
    public void close() {
        proxy.close();
        controllers.close();
        informers.close();
        client.close();
    }
}
