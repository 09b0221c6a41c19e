package dev.kaptan.agent;

import dev.kaptan.agent.spring.AgentConfiguration;
import dev.kaptan.client.boot.SpringApplicationFactory;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.service.JvmDnsCacheSettings;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import org.springframework.context.ConfigurableApplicationContext;

/** Entry point of the node agent. */
public final class AgentApplication {
    private static final int PORT = 10250;

    private AgentApplication() {}

    /** Starts the agent inside this JVM; closing the context stops it and leaves Pods running. */
    public static ConfigurableApplicationContext start(String... args) {
        return SpringApplicationFactory.application(AgentConfiguration.class, "agent", PORT)
                .run(args);
    }

    public static void main(String[] args) {
        JvmDnsCacheSettings.shortenTtl();
        CarrierStarvationGuard.start();
        var context = start(args);
        Runtime.getRuntime().addShutdownHook(new Thread(context::close, "agent-shutdown"));
        HeapShrinker.start();
    }
}
