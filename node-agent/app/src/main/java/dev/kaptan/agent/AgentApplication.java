package dev.kaptan.agent;

import dev.kaptan.agent.boot.AgentConfiguration;
import dev.kaptan.agent.boot.CertificateMeters;
import dev.kaptan.agent.boot.SharedHost;
import dev.kaptan.agent.shutdown.NodeShutdown;
import dev.kaptan.client.boot.ServiceDefaults;
import dev.kaptan.service.AddressCache;
import dev.kaptan.service.HeapKeeper;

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
        return service.getBeanProvider(NodeShutdown.class).stream()
                .map(NodeShutdown::longest)
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Counts that a certificate of an agent could not be renewed; others have none. */
    public static void notRenewed(ApplicationContext service, boolean serving) {
        service.getBeanProvider(CertificateMeters.class).stream()
                .forEach(
                        serving
                                ? CertificateMeters::servingNotRenewed
                                : CertificateMeters::clientNotRenewed);
    }

    public static void main(String[] args) {
        AddressCache.shorten();
        var context = start(args);
        Runtime.getRuntime().addShutdownHook(new Thread(context::close, "agent-shutdown"));
        HeapKeeper.start();
    }
}
