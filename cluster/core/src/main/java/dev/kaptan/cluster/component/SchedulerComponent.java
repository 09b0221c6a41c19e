package dev.kaptan.cluster.component;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.scheduler.process.SchedulerProcess;
import dev.kaptan.scheduler.process.SchedulerSettings;
import dev.kaptan.service.Cleanups;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Runs the scheduler with the built-in plugins and the added ones. */
public final class SchedulerComponent implements Component {

    public static final String NAME = "scheduler";

    private record Running(
            SchedulerProcess scheduler,
            SharedInformers informers,
            ComponentClients.Connection connection) {}

    private final Backend backend;
    private final ComponentClients clients;
    private final Plugins plugins;
    private volatile @Nullable Running running;

    public SchedulerComponent(Backend backend, ComponentClients clients, Plugins plugins) {
        this.backend = backend;
        this.clients = clients;
        this.plugins = plugins;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void start(Cleanups stop) throws IOException {
        var setup = backend.scheduler(plugins);
        var telemetry = setup.telemetry();
        var identity =
                new ComponentIdentity(
                        SchedulerSettings.COMPONENT, setup.settings().schedulerName(), "");
        var connection = clients.connect(identity, telemetry.meters(), stop);
        var informers = stop.own(connection.newInformers());
        var scheduler =
                stop.own(
                        new SchedulerProcess(
                                setup.settings(),
                                setup.election(),
                                connection.client(),
                                informers,
                                connection.events(),
                                telemetry.tracer(stop),
                                telemetry.meters(),
                                backend.clock()));
        scheduler.start();
        telemetry.publish(informers::unsynced, connection.client(), stop);
        running = new Running(scheduler, informers, connection);
    }

    @Override
    public boolean isReady() {
        return Objects.requireNonNull(running).informers().isPastListing();
    }

    @Override
    public List<String> busy() {
        var current = Objects.requireNonNull(running);
        if (!isReady()) {
            return List.of("informers");
        }
        return current.scheduler().isIdle() ? current.connection().busy() : List.of(NAME);
    }
}
