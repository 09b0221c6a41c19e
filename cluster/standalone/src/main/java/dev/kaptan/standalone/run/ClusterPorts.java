package dev.kaptan.standalone.run;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.linux.Rootless;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ListenPortChecker;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.platform.Ipv6LoopbackReservation;
import dev.kaptan.standalone.supervisor.SupervisorClient;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;

/** Makes sure that a starting cluster has its ports on the host. */
final class ClusterPorts {

    private ClusterPorts() {}

    /**
     * Returns what must stay open while the cluster runs.
     *
     * @throws StartupException if another program has a port
     */
    static Closeable claim(ClusterOptions options) throws IOException {
        // The training run of the AOT cache has another engine, and no supervisor.
        if (!Rootless.isEntered() || !(options.engine() instanceof NodeEngine.Embedded)) {
            ListenPortChecker.requireFree(options);
            try {
                return options.listensOnAllAddresses()
                        ? () -> {}
                        : Ipv6LoopbackReservation.of(options.port());
            } catch (BindException e) {
                throw refusal(options, "another program uses it on ::1", e);
            }
        }
        var supervisor = new SupervisorClient(new DataDirectoryLayout(options.dataDirectory()));
        supervisor.reserve(ListenPortChecker.internalPorts(options));
        ListenPortChecker.requireFree(options);
        try {
            supervisor.publishApi(options.port());
        } catch (IllegalArgumentException e) {
            throw refusal(options, String.valueOf(e.getMessage()), e);
        }
        return () -> {};
    }

    private static StartupException refusal(ClusterOptions options, String why, Exception cause) {
        return new StartupException(
                "the API cannot have port %d, because %s: choose another with --port"
                        .formatted(options.port(), why),
                cause);
    }
}
