package dev.kaptan.cli.cluster;

import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.engine.DockerHostFile;
import dev.kaptan.cli.engine.NodeEngine;
import dev.kaptan.cli.engine.PackageUpdateChecker;
import dev.kaptan.cli.supervisor.StartupProgress;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.EngineSettings;
import dev.kaptan.runtime.embedded.EngineSupervisor;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Starts the embedded container engine, if the cluster uses it, in parallel with the services. */
public final class EngineStarter implements AutoCloseable {

    private final @Nullable EngineSupervisor keeper;
    private final PackageUpdateChecker upkeep;

    private EngineStarter(@Nullable EngineSupervisor keeper, PackageUpdateChecker upkeep) {
        this.keeper = keeper;
        this.upkeep = upkeep;
    }

    /** Returns immediately, unless network tools must be downloaded first. */
    static EngineStarter of(ClusterOptions options) throws IOException, InterruptedException {
        return of(options.dataDirectory(), options.engine(), options.nodeNames());
    }

    /** Returns immediately, unless network tools must be downloaded first. */
    public static EngineStarter of(Path dataDirectory, NodeEngine engine, List<String> nodes)
            throws IOException, InterruptedException {
        var keeper = keeper(dataDirectory, engine, nodes);
        try {
            return new EngineStarter(keeper, PackageUpdateChecker.start(dataDirectory, engine));
        } catch (IOException | InterruptedException e) {
            if (keeper != null) {
                keeper.close();
            }
            throw e;
        }
    }

    private static @Nullable EngineSupervisor keeper(
            Path dataDirectory, NodeEngine engine, List<String> nodes) throws IOException {
        var last = new DockerHostFile(dataDirectory);
        return switch (engine) {
            case NodeEngine.Simulated _ -> null;
            case NodeEngine.Docker docker -> {
                if (!docker.isMissing()) {
                    last.write(docker);
                }
                yield null;
            }
            case NodeEngine.Embedded(var directory, var range) -> {
                last.delete();
                var own = new EmbeddedEngine(EngineSettings.of(directory, nodes));
                var progress = new StartupProgress(dataDirectory);
                yield EngineSupervisor.start(own, progress::report);
            }
        };
    }

    /** Blocks until the engine is running or the first attempt to start it has failed. */
    public void await() throws InterruptedException {
        if (keeper != null) {
            keeper.awaitFirstAttempt();
        }
    }

    /** Leaves the engine running for its containers. */
    @Override
    public void close() {
        upkeep.close();
        if (keeper != null) {
            keeper.close();
        }
    }
}
