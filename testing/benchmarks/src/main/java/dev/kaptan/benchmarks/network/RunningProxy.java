package dev.kaptan.benchmarks.network;

import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.cache.SkipReport;
import dev.kaptan.client.work.Controllers;
import dev.kaptan.network.complaint.Complaints;
import dev.kaptan.network.proxy.HostAccess;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.RuleSource;
import dev.kaptan.network.proxy.ServiceProxy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;

/** The service proxy as a node's agent has it, which knows all Services before it starts. */
final class RunningProxy implements AutoCloseable {

    static final String TABLE = "kaptan";

    private static final Duration LISTS_WITHIN = Duration.ofMinutes(2);

    private final KubernetesClient client;
    private final Informers informers;
    private final Controllers controllers;
    private final ServiceProxy proxy;

    RunningProxy(String url, HostAccess host) throws InterruptedException {
        var clock = InstantSource.system();
        client = ServiceApi.connect(url);
        informers = new Informers(client, SkipReport.toLog());
        controllers = new Controllers(new SimpleMeterRegistry(), clock, "benchmark");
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
                        RuleSource.NONE,
                        () -> "",
                        new Complaints((object, reason, message) -> {}, clock));
        informers.start();
        if (!informers.awaitSync(LISTS_WITHIN)) {
            throw new IllegalStateException("no lists within " + LISTS_WITHIN);
        }
    }

    void start() {
        proxy.start();
    }

    /** The rules stay, as they do when an agent ends. */
    @Override
    public void close() {
        proxy.close();
        controllers.close();
        informers.close();
        client.close();
    }
}
