package dev.kaptan.agent.server;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.config.AgentSettings;
import dev.kaptan.agent.copy.ContainerPauser;
import dev.kaptan.agent.remotecommand.RemoteCommandSession;
import dev.kaptan.agent.stats.VolumeStatsCache;
import dev.kaptan.agent.volume.VolumeDirectoryStore;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.client.boot.DelegatedAuthorizer;
import dev.kaptan.helpers.NodeMount;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.inprocess.InProcessEndpoint;

import io.fabric8.kubernetes.client.KubernetesClient;

import tools.jackson.databind.json.JsonMapper;

import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/** What the kubelet API serves. */
public final class KubeletApiSources {

    final AgentProperties properties;
    final KubernetesClient client;
    final NodePodSource pods;
    final RuntimePodCache view;
    final ContainerRuntime runtime;
    final ExecutorService threads;
    final StatsEndpoint stats;
    final VolumeProvisioner volumes;

    /** The commands that must end with their clients, until they have. */
    final Set<RemoteCommandSession> terminals = ConcurrentHashMap.newKeySet();

    public KubeletApiSources(
            AgentSettings settings,
            KubernetesClient client,
            NodePodSource pods,
            RuntimePodCache view,
            ContainerRuntime runtime,
            VolumeStatsCache claims,
            ContainerPauser pauser,
            ExecutorService threads,
            InstantSource clock) {
        this.properties = settings.agent();
        this.client = client;
        this.pods = pods;
        this.view = view;
        this.runtime = runtime;
        this.threads = threads;
        stats =
                new StatsEndpoint(
                        view,
                        runtime,
                        properties.nodeName(),
                        properties.nodesOnEngine() == 1 && !properties.simulated(),
                        claims,
                        clock);
        volumes =
                new VolumeProvisioner(
                        properties.dataDir(), volumeStore(properties), settings.eviction(), pauser);
    }

    private static VolumeDirectoryStore volumeStore(AgentProperties properties) {
        var own = new VolumeDirectoryStore(properties.dataDir());
        return properties.nodeMounts().stream()
                .filter(mount -> mount.nodePath().equals(NodeMount.CLAIMS))
                .findFirst()
                .map(mount -> own.in(mount.hostPath(), properties.nodeName()))
                .orElse(own);
    }

    /** Cancels the copies of volumes that are under way. */
    public void cancelCopies() {
        volumes.cancelCopies();
    }

    /** Terminates the commands of terminals, which would outlive this agent. */
    public void hangUpTerminals() {
        terminals.forEach(RemoteCommandSession::hangUp);
    }

    InProcessEndpoint.Response summary() {
        return InProcessEndpoint.Response.json(
                JsonMapper.shared().writeValueAsBytes(stats.summary()));
    }

    public KubeletAuthFilter authFilter() {
        return new KubeletAuthFilter(
                properties.nodeName(),
                properties.allowedClients(),
                new DelegatedAuthorizer(client));
    }

    /** Returns the requests that other components make: usage, and volume directories. */
    public InProcessEndpoint endpoint() {
        return (method, target) ->
                method.equals("GET") && target.getPath().equals("/stats/summary")
                        ? summary()
                        : volumes.handle(method, target);
    }
}
