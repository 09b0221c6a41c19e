package dev.kaptan.agent;

import dev.kaptan.agent.boot.AgentConfiguration;
import dev.kaptan.agent.boot.metrics.CertificateMetrics;
import dev.kaptan.agent.boot.network.SharedHost;
import dev.kaptan.agent.shutdown.NodeShutdownManager;
import dev.kaptan.client.boot.ServiceDefaults;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.service.JvmDnsCache;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import java.time.Duration;

/** Entry point of the node agent. */
public final class AgentApplication {
    private static final int PORT = 10250;

    private AgentApplication() {}

    /** Starts the agent inside this JVM; closing the context stops it and leaves Pods running. */
    public static ConfigurableApplicationContext start(String... args) {
        return ServiceDefaults.application(AgentConfiguration.class, "agent", PORT).run(args);
    }

    /**
     * Starts one of several agents on one machine.
     *
     * @param host of all of them; one of them must have the service proxy
     */
    public static ConfigurableApplicationContext start(SharedHost host, String... args) {
        var application = ServiceDefaults.application(AgentConfiguration.class, "agent", PORT);
        application.addInitializers(
                context -> context.getBeanFactory().registerSingleton("sharedHost", host));
        return application.run(args);
    }

    /** How much longer than others a service may take to stop: an agent may end its Pods first. */
    public static Duration stopTime(ApplicationContext service) {
        return service.getBeanProvider(NodeShutdownManager.class).stream()
                .map(NodeShutdownManager::longest)
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Counts that a certificate of an agent could not be renewed; others have none. */
    public static void notRenewed(ApplicationContext service, boolean serving) {
        service.getBeanProvider(CertificateMetrics.class).stream()
                .forEach(
                        serving
                                ? CertificateMetrics::servingNotRenewed
                                : CertificateMetrics::clientNotRenewed);
    }

    public static void main(String[] args) {
        JvmDnsCache.shorten();
        var context = start(args);
        Runtime.getRuntime().addShutdownHook(new Thread(context::close, "agent-shutdown"));
        HeapShrinker.start();
    }
}
