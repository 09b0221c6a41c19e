package dev.kaptan.controller;

import dev.kaptan.client.boot.SpringApplicationFactory;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.service.JvmDnsCacheSettings;
import dev.kaptan.service.boot.AddedAutoConfigurations;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import org.springframework.context.ConfigurableApplicationContext;

/** Starts the controllers as a service. */
public final class ControllerApplication {
    /** The default port of kube-controller-manager. */
    private static final int PORT = 10257;

    private ControllerApplication() {}

    /**
     * Starts the service and returns once it has joined leader election.
     *
     * @param args properties such as {@code --kaptan.client.kubeconfig=PATH}
     */
    public static ConfigurableApplicationContext start(String... args) {
        return AddedAutoConfigurations.addTo(
                        SpringApplicationFactory.application(
                                ControllerConfiguration.class, "controller", PORT),
                        Plugin.class)
                .run(args);
    }

    /** Runs the service in its own process until it receives a termination signal. */
    public static void main(String... args) {
        JvmDnsCacheSettings.shortenTtl();
        CarrierStarvationGuard.start();
        start(args).registerShutdownHook();
        HeapShrinker.start();
    }
}
