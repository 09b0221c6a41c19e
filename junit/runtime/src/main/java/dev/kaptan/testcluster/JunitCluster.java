package dev.kaptan.testcluster;

import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.intercept.FaultInjector;
import dev.kaptan.cluster.memory.IdleWait;
import dev.kaptan.fault.InjectedFault;
import dev.kaptan.fault.internal.FaultSpec;
import dev.kaptan.junit.internal.ClusterBackend;
import dev.kaptan.junit.internal.ContainerRule;
import dev.kaptan.junit.internal.ExploredTest;
import dev.kaptan.junit.internal.ManifestText;
import dev.kaptan.junit.internal.Registration;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.gateway.AccessRecorder;
import dev.kaptan.observation.timeline.TimelineRenderer;
import dev.kaptan.testcluster.manifest.ManifestApplier;
import dev.kaptan.testcluster.node.ContainerRules;
import dev.kaptan.testcluster.rbac.RoleGenerator;
import dev.kaptan.testcluster.report.ClusterReport;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** A test cluster on a loopback port, with the operations of kaptan-junit's API. */
final class JunitCluster implements ClusterBackend {

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    private final TestCluster cluster;
    private final ContainerRules containerRules;
    private final HttpListener listener;
    private final String url;
    private final DefaultClientRouter defaultClients;
    private final ClientRegistry clients = new ClientRegistry();
    private final AccessRecorder accesses = new AccessRecorder();
    private final FaultInjector faults;

    JunitCluster(
            TestCluster cluster,
            ContainerRules containerRules,
            HttpListener listener,
            DefaultClientRouter defaultClients) {
        this.cluster = cluster;
        this.containerRules = containerRules;
        this.listener = listener;
        this.defaultClients = defaultClients;
        url = listener.url();
        faults = new FaultInjector(cluster.gateway().watches(), cluster.timeline()::note);
        cluster.gateway().add(accesses);
        cluster.gateway().add(faults);
        cluster.store().startRecording();
        listener.start(clients.router(cluster::handler));
    }

    @Override
    public String url(String client, @Nullable String user) {
        return url(ClientRegistry.caller(client, user));
    }

    private String url(Caller caller) {
        return url + clients.prefixOf(caller);
    }

    @Override
    public Registration receiveDefaultClients() {
        return defaultClients.add(cluster.handler(DefaultClientRouter.APPLICATION));
    }

    @Override
    public void apply(List<ManifestText> files, String namespace) {
        var applier =
                new ManifestApplier(
                        cluster.client(Caller.administrator("kaptan", Caller.Role.SETUP)));
        cluster.installCrds(files, () -> applier.apply(files, namespace), crd -> {});
    }

    @Override
    public void createNamespace(String name) {
        try {
            cluster.createNamespace(name);
        } catch (ApiException rejection) {
            throw new IllegalArgumentException(rejection.getMessage());
        }
    }

    @Override
    public void deleteNamespace(String name) {
        try {
            cluster.deleteNamespace(name);
        } catch (ApiException rejection) {
            // The test has deleted it, or has installed a webhook that objects.
            cluster.timeline()
                    .note(
                            "kaptan",
                            "the namespace "
                                    + name
                                    + " was not deleted: "
                                    + rejection.getMessage());
        }
    }

    @Override
    public Clock clock() {
        return cluster.clock();
    }

    @Override
    public void advance(Duration by) {
        cluster.advance(by);
    }

    @Override
    public void awaitIdle() {
        var busy = cluster.awaitIdle(IDLE_TIMEOUT);
        if (!busy.isEmpty()) {
            throw new IllegalStateException(
                    "the cluster is not idle after %d s: %s. The last writes were:\n%s"
                            .formatted(
                                    IDLE_TIMEOUT.toSeconds(),
                                    busy,
                                    timelineText(Math.max(0, timelinePosition() - 10), 10)));
        }
    }

    @Override
    public InjectedFault inject(FaultSpec fault) {
        return faults.inject(fault);
    }

    @Override
    public Registration simulate(ContainerRule rule) {
        var nodes = cluster.nodes();
        cluster.awaitIdle(IdleWait.BRIEF); // a container that is starting would miss the rule
        return containerRules.add(rule, nodes);
    }

    @Override
    public Registration routeService(String namespace, String name, URI target) {
        return cluster.webhooks().add(namespace, name, target)::run;
    }

    @Override
    public void loseNode(String name) {
        cluster.nodes().lose(name);
    }

    @Override
    public void recoverNode(String name) {
        cluster.nodes().recover(name);
    }

    @Override
    public String requiredRbac(String client) {
        return RoleGenerator.roles(accesses, client);
    }

    @Override
    public String report(String namespace) {
        cluster.awaitIdle(IdleWait.BRIEF);
        return ClusterReport.of(
                cluster.store()
                        .objects()
                        .filter(each -> Json.text(each, "metadata", "namespace").equals(namespace))
                        .toList());
    }

    @Override
    public long timelinePosition() {
        return cluster.timeline().position();
    }

    @Override
    public String timelineText(long from, int maxEntries) {
        return TimelineRenderer.text(cluster.timeline().since(from), maxEntries);
    }

    @Override
    public String timelineHtml(long from, String title) {
        return TimelineRenderer.html(cluster.timeline().since(from), title);
    }

    @Override
    public ExploredTest.ExploredCluster forExploration() {
        return new JunitExploration.Cluster(cluster, this::url);
    }

    @Override
    public void close() {
        try (cluster) {
            listener.close();
        }
    }
}
