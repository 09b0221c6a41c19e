package dev.kaptan.standalone.run;

import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.EngineSettings;
import dev.kaptan.runtime.embedded.EngineSupervisor;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.RegistriesFile;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.engine.PackageUpdateChecker;
import dev.kaptan.standalone.supervisor.StartupProgressReporter;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts the embedded container engine, if the cluster uses it, in parallel with the services. */
public final class ContainerEngineStarter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerEngineStarter.class);

    private final @Nullable EngineSupervisor supervisor;
    private final PackageUpdateChecker updateChecker;

    private ContainerEngineStarter(
            @Nullable EngineSupervisor supervisor, PackageUpdateChecker updateChecker) {
        this.supervisor = supervisor;
        this.updateChecker = updateChecker;
    }

    /** Starts the engine in the background; blocks only to download missing network tools. */
    static ContainerEngineStarter of(ClusterOptions options)
            throws IOException, InterruptedException {
        return of(
                options.dataDirectory(),
                options.engine(),
                options.nodeNames(),
                options.features().config());
    }

    /** Starts the engine in the background; blocks only to download missing network tools. */
    public static ContainerEngineStarter of(
            Path dataDirectory, NodeEngine engine, List<String> nodes, ClusterConfig config)
            throws IOException, InterruptedException {
        var supervisor = startSupervisor(dataDirectory, engine, nodes, config);
        try {
            return new ContainerEngineStarter(
                    supervisor, PackageUpdateChecker.start(dataDirectory, engine));
        } catch (IOException | InterruptedException e) {
            if (supervisor != null) {
                supervisor.close();
            }
            throw e;
        }
    }

    private static @Nullable EngineSupervisor startSupervisor(
            Path dataDirectory, NodeEngine engine, List<String> nodes, ClusterConfig config)
            throws IOException {
        var registries = new RegistriesFile(dataDirectory);
        return switch (engine) {
            case NodeEngine.Simulated _ -> null;
            case NodeEngine.Docker docker -> {
                if (Files.exists(registries.path())) {
                    LOG.warn(
                            "{} is ignored: Docker has its own registry settings",
                            registries.path());
                }
                if (!docker.isMissing()) {
                    ClusterMetadata.update(
                            dataDirectory, metadata -> metadata.withEngine(docker.host()));
                }
                yield null;
            }
            case NodeEngine.Embedded(var directory, var range) -> {
                var own =
                        new EmbeddedEngine(
                                EngineSettings.of(directory, nodes)
                                        .withRegistries(registries.readWithMirrors(config)));
                var progress = new StartupProgressReporter(dataDirectory);
                yield EngineSupervisor.start(own, progress::report);
            }
        };
    }

    /** Blocks until the engine is running or the first attempt to start it has failed. */
    public void await() throws InterruptedException {
        if (supervisor != null) {
            supervisor.awaitFirstAttempt();
        }
    }

    /** Stops supervising the engine, but leaves it and its containers running. */
    @Override
    public void close() {
        updateChecker.close();
        if (supervisor != null) {
            supervisor.close();
        }
    }
}
