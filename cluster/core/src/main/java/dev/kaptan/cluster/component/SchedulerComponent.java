package dev.kaptan.cluster.component;

import dev.kaptan.client.connect.ComponentIdentity;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.scheduler.process.SchedulerProcess;
import dev.kaptan.scheduler.process.SchedulerSettings;
import dev.kaptan.service.Cleanups;

import java.io.IOException;

/** Runs the scheduler with the built-in plugins and the added ones. */
public final class SchedulerComponent implements Component {

    public static final String NAME = "scheduler";

    private final Backend backend;
    private final ComponentClients clients;
    private final Plugins plugins;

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
    public Status start(Cleanups stop) throws IOException {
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
        return connection.status(NAME, informers, scheduler::isIdle);
    }
}
