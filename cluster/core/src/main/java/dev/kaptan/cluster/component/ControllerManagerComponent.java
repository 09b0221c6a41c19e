package dev.kaptan.cluster.component;

import dev.kaptan.controller.ControllerManager;
import dev.kaptan.service.Cleanups;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Runs the built-in controllers and those of plugins. */
public final class ControllerManagerComponent implements Component {

    public static final String NAME = "controller-manager";

    private final Backend backend;
    private final ComponentClients clients;
    private final ComponentSelection selection;

    public ControllerManagerComponent(
            Backend backend, ComponentClients clients, ComponentSelection selection) {
        this.backend = backend;
        this.clients = clients;
        this.selection = selection;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Status start(Cleanups stop) throws IOException {
        var setup = backend.controllerManager();
        var connection =
                clients.connect(ControllerManager.IDENTITY, setup.telemetry().meters(), stop);
        var manager =
                stop.own(
                        new ControllerManager(
                                setup.settings()
                                        .without(selection.disabledControllers())
                                        .with(selection.enabledPlugins()),
                                setup.election(),
                                connection.client(),
                                connection::newInformers,
                                connection.queues(),
                                connection.events(),
                                backend.clock()));
        manager.start();
        setup.telemetry().publish(manager::unsynced, connection.client(), stop);
        // A standby is ready, although it runs no controllers.
        BooleanSupplier ready =
                () -> manager.isPastListing() || (setup.election() != null && !manager.isLeader());
        return new Status(
                ready,
                () ->
                        ready.getAsBoolean()
                                ? connection.busy()
                                : Stream.concat(Stream.of("informers"), manager.unsynced().stream())
                                        .toList());
    }
}
