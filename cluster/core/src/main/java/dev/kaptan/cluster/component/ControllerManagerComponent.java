package dev.kaptan.cluster.component;

import dev.kaptan.controller.ControllerManager;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.service.Cleanups;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Runs the built-in controllers and those of plugins. */
public final class ControllerManagerComponent implements Component {

    public static final String NAME = "controller-manager";

    private record Running(
            ControllerManager manager, ComponentClients.Connection connection, boolean elected) {}

    private final Backend backend;
    private final ComponentClients clients;
    private final ComponentSelection selection;
    private final Plugins plugins;
    private volatile @Nullable Running running;

    public ControllerManagerComponent(
            Backend backend,
            ComponentClients clients,
            ComponentSelection selection,
            Plugins plugins) {
        this.backend = backend;
        this.clients = clients;
        this.selection = selection;
        this.plugins = plugins;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void start(Cleanups stop) throws IOException {
        var setup = backend.controllerManager();
        var connection =
                clients.connect(ControllerManager.IDENTITY, setup.telemetry().meters(), stop);
        var manager =
                stop.own(
                        new ControllerManager(
                                setup.settings()
                                        .without(selection.disabledControllers())
                                        .with(plugins),
                                setup.election(),
                                connection.client(),
                                connection::newInformers,
                                connection.queues(),
                                connection.events(),
                                backend.clock()));
        manager.start();
        setup.telemetry().publish(manager::unsynced, connection.client(), stop);
        running = new Running(manager, connection, setup.election() != null);
    }

    /** A standby is ready, although it runs no controllers. */
    @Override
    public boolean isReady() {
        var current = Objects.requireNonNull(running);
        return current.manager().isPastListing()
                || (current.elected() && !current.manager().isLeader());
    }

    @Override
    public List<String> busy() {
        var current = Objects.requireNonNull(running);
        return isReady()
                ? current.connection().busy()
                : Stream.concat(Stream.of("informers"), current.manager().unsynced().stream())
                        .toList();
    }
}
