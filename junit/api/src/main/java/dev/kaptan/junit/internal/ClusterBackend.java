package dev.kaptan.junit.internal;

import dev.kaptan.fault.InjectedFault;
import dev.kaptan.fault.internal.FaultSpec;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** A running cluster. {@code dev.kaptan.junit.Kaptan} documents the methods that it exposes. */
public interface ClusterBackend extends Registration {

    /**
     * Returns the URL at which a client has the given name.
     *
     * @param user the client's user name; null for the administrator
     */
    String url(String client, @Nullable String user);

    /** Routes {@link ClusterProvider#defaultUrl} to this cluster. */
    Registration receiveDefaultClients();

    void apply(List<ManifestText> files, String namespace);

    void createNamespace(String name);

    /** Starts the deletion of a namespace. */
    void deleteNamespace(String name);

    Clock clock();

    void advance(Duration by);

    void awaitIdle();

    InjectedFault inject(FaultSpec fault);

    Registration simulate(ContainerRule rule);

    Registration routeService(String namespace, String name, URI target);

    void loseNode(String name);

    void recoverNode(String name);

    String requiredRbac(String client);

    String report(String namespace);

    /** Returns the position at which the timeline's next entry will be. */
    long timelinePosition();

    /** Renders at most {@code maxEntries} of the newest timeline entries from a position on. */
    String timelineText(long from, int maxEntries);

    String timelineHtml(long from, String title);

    /** Returns this cluster for {@link ExploredTest#cluster}. */
    ExploredTest.ExploredCluster forExploration();
}
