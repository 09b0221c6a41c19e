package dev.kaptan.cli.cluster;

import dev.kaptan.agent.spring.AgentConfiguration;
import dev.kaptan.client.boot.SpringApplicationFactory;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.controller.ControllerApplication;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.scheduler.SchedulerApplication;
import dev.kaptan.service.Cleanups;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.run.component.StandaloneCluster;
import dev.kaptan.standalone.store.StoreComponent;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** The components of an {@link InProcessCluster} with scripted containers on one node. */
public final class ScriptedComponents {

    private static final String AGENT = "node-agent node-1";

    final ServiceSettings settings;
    final StandaloneCluster preset;
    final KaptanCluster components;
    private final InMemoryContainerRuntime runtime;
    private final Cleanups running;
    private final KubernetesClient client;

    /** Starts the components of a cluster, or others in their place. */
    interface Startup {
        void run(ScriptedComponents starting) throws Exception;
    }

    /**
     * Assembles the components without starting them.
     *
     * @param running receives everything that must be closed with the cluster
     */
    ScriptedComponents(
            ClusterOptions options,
            ContainerScript script,
            Map<String, Object> properties,
            Cleanups running)
            throws IOException {
        this.running = running;
        var pki = newPki(options);
        var environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("fixture", Map.of("kaptan.agent.max-pods", 1000)));
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        ConfigurationPropertySources.attach(environment);
        settings = new ServiceSettings(options, pki, environment);
        runtime = new InMemoryContainerRuntime(Clock.systemUTC(), script);
        preset = new StandaloneCluster(settings, runtime);
        components = running.own(preset.build());
        client = running.own(ApiClientFactory.client(pki.kubeconfig("kubeconfig")));
    }

    /** Issues the certificates of a cluster with one node. */
    static ClusterPki newPki(ClusterOptions options) throws IOException {
        var pki = new ClusterPki(options.dataDirectory(), Clock.systemUTC());
        pki.ensure(
                new CertificateSubjects(
                        options.server(),
                        options.server(),
                        List.of(ClusterOptions.LOOPBACK, "localhost"),
                        ServiceNetwork.DEFAULT.apiIp(),
                        List.of(
                                new CertificateSubjects.Node(
                                        "node-1", List.of(ClusterOptions.LOOPBACK)))));
        return pki;
    }

    /** Starts the store and the API server, and waits until that is ready. */
    void startApiServer() {
        components.start(StoreComponent.NAME, KaptanCluster.API_SERVER);
        awaitApiServer();
    }

    void awaitApiServer() {
        TestCluster.await("an API server", this::isApiReady, ready -> ready);
    }

    /** Closes a process or service before the cluster's own components. */
    public void own(AutoCloseable service) {
        running.add(service);
    }

    private boolean isApiReady() {
        try {
            return client.raw("/readyz") != null;
        } catch (KubernetesClientException notYet) {
            return false;
        }
    }

    /**
     * Starts the controllers, the scheduler and the agent as the Spring Boot services of Compose.
     */
    void startSeparateServices() {
        var pki = settings.pki();
        own(
                ControllerApplication.start(
                        "--kaptan.client.kubeconfig=" + pki.kubeconfig("controller-manager.conf"),
                        "--kaptan.controller.root-ca=" + pki.file("ca.crt"),
                        "--server.port=0"));
        own(
                SchedulerApplication.start(
                        "--kaptan.client.kubeconfig=" + pki.kubeconfig("scheduler.conf"),
                        "--server.port=0"));
        var agent = SpringApplicationFactory.application(AgentConfiguration.class, "agent", 0);
        agent.addInitializers((GenericApplicationContext beans) -> {
            beans.registerBean(
                    "memoryRuntime",
                    ContainerRuntime.class,
                    () -> runtime,
                    bean -> bean.setPrimary(true));
        });
        var agentSettings = settings.agent(0, false);
        var node = agentSettings.agent();
        // The default is the kubelet's, which rejects Pods once the host's disk is 85% full.
        var thresholds = agentSettings.eviction().evictionHard();
        own(
                agent.run(
                        "--kaptan.client.kubeconfig=" + pki.kubeconfig("kubelet-node-1.conf"),
                        "--kaptan.agent.node-name=" + node.nodeName(),
                        "--kaptan.agent.data-dir=" + node.dataDir(),
                        "--kaptan.agent.listen=" + node.listen(),
                        "--kaptan.agent.max-pods=" + node.maxPods(),
                        "--kaptan.agent.node-pressure.eviction-hard=" + thresholds,
                        "--kaptan.agent.tls.certificate=" + node.tls().certificate(),
                        "--kaptan.agent.tls.key=" + node.tls().key(),
                        "--kaptan.agent.tls.client-ca=" + node.tls().clientCa()));
    }

    void startAgent() {
        components.start(AGENT);
    }

    void restartAgent() {
        components.stop(AGENT);
        startAgent();
    }

    public InMemoryContainerRuntime runtime() {
        return runtime;
    }
}
