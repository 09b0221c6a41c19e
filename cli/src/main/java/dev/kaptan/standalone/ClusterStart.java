package dev.kaptan.standalone;

import dev.kaptan.network.machine.PodNetworkMode;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.Setting;
import dev.kaptan.standalone.manifests.ManifestKeeper;
import dev.kaptan.standalone.pki.ClusterPki;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a cluster, and on its first readiness stores its options and reports to the launcher. */
final class ClusterStart implements AutoCloseable {

    private final ClusterConfig config;
    private final ConfigFile configFile;
    private final @Nullable PodNetworkMode mode;
    private final ManifestChoice manifests;
    private final @Nullable ManifestKeeper keeper;
    private boolean announced;

    ClusterStart(Path dataDirectory, ClusterConfig config, @Nullable PodNetworkMode mode)
            throws IOException {
        var directory = dataDirectory.toAbsolutePath().normalize();
        this.config = config;
        this.configFile = new ConfigFile(directory);
        this.mode = mode;
        this.manifests = new ManifestChoice(directory);
        this.keeper = manifests.keeper(config.path(Setting.MANIFESTS));
    }

    /** Returns when the process is told to end. */
    void run(NodeRemoval removal) throws IOException, InterruptedException {
        if (removal.nodes().isEmpty() || drain(removal)) {
            removal.removeFromHost();
            var options = removal.options();
            new ClusterProcess(options)
                    .run((pki, readiness) -> {
                        var removed = announced ? "" : removal.finish(pki);
                        ready(options, pki, readiness.without(removal.nodes()), removed);
                    });
        }
    }

    /**
     * Starts the cluster with all its nodes and stops it once the surplus ones are drained. If they
     * cannot be drained, that cluster keeps running.
     *
     * @return whether they were drained
     */
    private boolean drain(NodeRemoval removal) throws IOException, InterruptedException {
        var drained = new AtomicBoolean();
        var process = new ClusterProcess(removal.before());
        process.run((pki, readiness) -> {
            var refusal = announced ? Optional.of("") : removal.drain(pki);
            if (refusal.isPresent()) {
                ready(removal.before(), pki, readiness, refusal.get());
            } else {
                configFile.write(config);
                drained.set(true);
                process.stop();
            }
        });
        return drained.get();
    }

    /** Called again whenever the services restart within the process, as after a snapshot. */
    private void ready(ClusterOptions options, ClusterPki pki, Readiness readiness, String note)
            throws IOException, InterruptedException {
        if (keeper != null) {
            keeper.start();
        }
        if (!announced) {
            announced = true;
            configFile.write(config.with(Setting.NODES, options.nodes()));
            RunCommand.announce(
                    options,
                    options.store(pki),
                    readiness.describe(options)
                            + PodNetworkChoice.tell(pki, mode)
                            + EngineCommand.notice(options.dataDirectory())
                            + manifests.describe()
                            + PageLink.describe(pki.kubeconfig("kubeconfig"))
                            + note);
        }
    }

    @Override
    public void close() {
        if (keeper != null) {
            keeper.close();
        }
    }
}
