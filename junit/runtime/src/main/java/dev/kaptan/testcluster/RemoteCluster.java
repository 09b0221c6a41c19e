package dev.kaptan.testcluster;

import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.fault.InjectedFault;
import dev.kaptan.fault.internal.FaultSpec;
import dev.kaptan.junit.internal.ClusterBackend;
import dev.kaptan.junit.internal.ContainerRule;
import dev.kaptan.junit.internal.ExploredTest;
import dev.kaptan.junit.internal.ManifestText;
import dev.kaptan.junit.internal.Registration;
import dev.kaptan.testcluster.http.RemoteServer;
import dev.kaptan.testcluster.manifest.ManifestApplier;
import dev.kaptan.testcluster.report.ClusterReport;
import dev.kaptan.testcluster.report.NamespaceContents;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.internal.SSLUtils;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * A cluster in a container, behind a loopback port whose URL is the only credential. Its clients
 * have the same URLs as those of a {@link JunitCluster}.
 */
final class RemoteCluster implements ClusterBackend {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteCluster.class);

    private final KubernetesClient admin;
    private final RemoteServer server;
    private final DefaultClientRouter defaultClients;
    private final HttpListener listener;
    private final ClientRegistry clients = new ClientRegistry();

    RemoteCluster(String kubeconfig, DefaultClientRouter defaultClients) {
        this.defaultClients = defaultClients;
        try {
            admin = open(kubeconfig);
            server =
                    new RemoteServer(
                            URI.create(admin.getConfiguration().getMasterUrl()),
                            SSLUtils.sslContext(admin.getConfiguration()));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("the cluster's kubeconfig cannot be used", e);
        }
        listener = HttpListener.onLoopback();
        listener.start(clients.router(this::relay));
    }

    private static KubernetesClient open(String kubeconfig) throws IOException {
        var file = Files.writeString(Files.createTempFile("kaptan", ".kubeconfig"), kubeconfig);
        try {
            return KubernetesClientFactory.open(new Credentials.Kubeconfig(file), "junit");
        } finally {
            Files.delete(file);
        }
    }

    private RequestHandler relay(Caller caller) {
        var user =
                caller.user().equals(InMemoryApiServer.ADMINISTRATOR) ? null : caller.user().name();
        return exchange -> server.relay(exchange, user);
    }

    @Override
    public String url(String client, @Nullable String user) {
        return listener.url() + clients.prefixOf(ClientRegistry.caller(client, user));
    }

    @Override
    public Registration receiveDefaultClients() {
        return defaultClients.add(relay(DefaultClientRouter.APPLICATION));
    }

    @Override
    public void apply(List<ManifestText> files, String namespace) {
        new ManifestApplier(admin).apply(files, namespace);
    }

    @Override
    public void createNamespace(String name) {
        try {
            admin.resource(
                            new NamespaceBuilder()
                                    .withNewMetadata()
                                    .withName(name)
                                    .endMetadata()
                                    .build())
                    .create();
        } catch (KubernetesClientException rejection) {
            throw new IllegalArgumentException(rejection.getMessage());
        }
        var account =
                new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName("default")
                        .withNamespace(name)
                        .endMetadata();
        try {
            admin.resource(account.build()).create();
        } catch (KubernetesClientException rejection) {
            if (rejection.getCode()
                    != HttpURLConnection.HTTP_CONFLICT) { // the controller was faster
                throw rejection;
            }
        }
    }

    @Override
    public void deleteNamespace(String name) {
        try {
            admin.namespaces().withName(name).delete();
        } catch (KubernetesClientException rejection) {
            LOG.debug("The namespace {} was not deleted", name, rejection);
        }
    }

    @Override
    public Clock clock() {
        return Clock.systemUTC();
    }

    @Override
    public String report(String namespace) {
        return ClusterReport.of(NamespaceContents.list(admin, namespace));
    }

    @Override
    public long timelinePosition() {
        return 0;
    }

    @Override
    public void advance(Duration by) {
        throw unsupported("advance");
    }

    @Override
    public void awaitIdle() {
        throw unsupported("awaitIdle");
    }

    @Override
    public InjectedFault inject(FaultSpec fault) {
        throw unsupported("inject");
    }

    @Override
    public Registration simulate(ContainerRule rule) {
        throw unsupported("simulate");
    }

    @Override
    public Registration routeService(String namespace, String name, URI target) {
        throw unsupported("routeService");
    }

    @Override
    public void loseNode(String name) {
        throw unsupported("loseNode");
    }

    @Override
    public void recoverNode(String name) {
        throw unsupported("recoverNode");
    }

    @Override
    public String requiredRbac(String client) {
        throw unsupported("requiredRbac");
    }

    @Override
    public String timelineText(long from, int maxEntries) {
        throw unsupported("timeline");
    }

    @Override
    public String timelineHtml(long from, String title) {
        throw unsupported("timeline");
    }

    @Override
    public ExploredTest.ExploredCluster forExploration() {
        throw unsupported("Exploration");
    }

    private static UnsupportedOperationException unsupported(String feature) {
        return new UnsupportedOperationException(
                feature + " needs simulated nodes, and this cluster runs real containers");
    }

    @Override
    public void close() {
        try (admin) {
            listener.close();
        }
    }
}
