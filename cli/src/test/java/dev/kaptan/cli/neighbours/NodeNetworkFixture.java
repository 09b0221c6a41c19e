package dev.kaptan.cli.neighbours;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.dns.NodeDnsServer;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.ingress.IngressProxy;
import dev.kaptan.network.policy.NetworkPolicyRuleSource;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ServiceProxy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.xbill.DNS.ARecord;
import org.xbill.DNS.Lookup;
import org.xbill.DNS.Name;
import org.xbill.DNS.SimpleResolver;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;

/** Runs the node agent's network components on a host that exists only for the test. */
final class NodeNetworkFixture implements AutoCloseable {

    private static final String TABLE = "odd";

    private final KubernetesClient client;
    private final SharedInformers informers;
    private final ControllerFactory controllers;
    private final EventRecorder events;
    private final NodeDnsServer dns;
    private final ServiceProxy proxy;
    private final IngressProxy ingresses;
    private final NetnsHostAccess host = new NetnsHostAccess();

    /**
     * @param kubeconfig the admin kubeconfig
     */
    NodeNetworkFixture(Path kubeconfig) throws IOException, InterruptedException {
        var clock = Clock.systemUTC();
        var meters = new SimpleMeterRegistry();
        client = KubernetesClientFactory.open(new Credentials.Kubeconfig(kubeconfig), "network");
        informers = new SharedInformers(client, SkippedObjectListener.toLog());
        controllers = new ControllerFactory(meters, clock, "network");
        events = new EventRecorder(EventSink.over(client), "network", "node-1", clock, meters);
        dns =
                NodeDnsServer.start(
                        informers,
                        null,
                        new NodeDnsServer.Settings(
                                "cluster.local",
                                "10.244.0.1",
                                "10.244.0.1",
                                Path.of("/dev/null"),
                                null),
                        events::warning);
        var settings =
                new ProxySettings(
                        TABLE,
                        "10.244.0.0/16",
                        "10.96.0.0/16",
                        null,
                        Set.of("node-1"),
                        new ProxySettings.HostDns("10.96.0.10", dns.port()),
                        true);
        var policies =
                new NetworkPolicyRuleSource(
                        informers, () -> informers, settings, events::warning, clock);
        proxy =
                ServiceProxy.on(
                        host,
                        mark -> {},
                        settings,
                        informers,
                        controllers,
                        policies,
                        () -> "",
                        new WarningEventReporter(events::warning, clock));
        proxy.start();
        ingresses =
                new IngressProxy(
                        informers,
                        new TlsSecretCache(() -> informers),
                        controllers,
                        events,
                        proxy,
                        policies::allows);
        ingresses.start();
        informers.start();
    }

    /** Returns whether a Service's IP is routed and its name resolves. */
    boolean serves(String name, String namespace, String address) {
        var resolver = new SimpleResolver(InetAddress.getLoopbackAddress());
        resolver.setPort(dns.port());
        var lookup =
                new Lookup(Name.fromConstantString(name + "." + namespace + ".svc.cluster.local."));
        lookup.setResolver(resolver);
        lookup.setCache(null);
        var responses = lookup.run();
        return responses != null
                && responses[0] instanceof ARecord found
                && found.getAddress().getHostAddress().equals(address)
                && host.hasRuleFor(address);
    }

    /** Returns the transactions that the host's kernel has accepted. */
    List<String> scripts() {
        return host.scripts();
    }

    @Override
    public void close() throws Exception {
        ingresses.close();
        proxy.close();
        dns.close();
        events.close();
        informers.close();
        controllers.close();
        client.close();
        host.close();
    }
}
