package dev.kaptan.scheduler;

import dev.kaptan.client.boot.SpringApplicationFactory;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.scheduler.boot.SchedulerConfiguration;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.service.JvmDnsCacheSettings;
import dev.kaptan.service.boot.AddedAutoConfigurations;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts the scheduler. */
public final class SchedulerApplication {

    private static final int PORT = 10259;

    private SchedulerApplication() {}

    /** Starts the scheduler in this JVM. The caller closes the context. */
    public static ConfigurableApplicationContext start(String... args) {
        return application().run(args);
    }

    public static void main(String[] args) {
        JvmDnsCacheSettings.shortenTtl();
        CarrierStarvationGuard.start();
        SpringApplication application = application();
        application.setRegisterShutdownHook(true);
        // Keep the JVM alive, because all scheduler threads are daemon threads.
        application.setKeepAlive(true);
        application.run(args);
        HeapShrinker.start();
    }

    private static SpringApplication application() {
        return AddedAutoConfigurations.addTo(
                SpringApplicationFactory.application(
                        SchedulerConfiguration.class, "scheduler", PORT),
                Plugin.class);
    }
}
