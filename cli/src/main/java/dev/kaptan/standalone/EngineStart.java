package dev.kaptan.standalone;

import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.EngineKeeper;
import dev.kaptan.runtime.embedded.EngineSettings;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Brings the container engine beside the services, if it is one of Kaptan's own. */
final class EngineStart implements AutoCloseable {

    private final @Nullable EngineKeeper keeper;
    private final PackageUpkeep upkeep;

    private EngineStart(@Nullable EngineKeeper keeper, PackageUpkeep upkeep) {
        this.keeper = keeper;
        this.upkeep = upkeep;
    }

    /** Returns at once, unless network tools have to be fetched first. */
    static EngineStart of(ClusterOptions options) throws IOException, InterruptedException {
        return of(options.dataDirectory(), options.engine(), options.nodeNames());
    }

    /** Returns at once, unless network tools have to be fetched first. */
    static EngineStart of(Path dataDirectory, NodeEngine engine, List<String> nodes)
            throws IOException, InterruptedException {
        var keeper = keeper(dataDirectory, engine, nodes);
        try {
            return new EngineStart(keeper, PackageUpkeep.start(dataDirectory, engine));
        } catch (IOException | InterruptedException e) {
            if (keeper != null) {
                keeper.close();
            }
            throw e;
        }
    }

    private static @Nullable EngineKeeper keeper(
            Path dataDirectory, NodeEngine engine, List<String> nodes) throws IOException {
        var last = new LastDocker(dataDirectory);
        return switch (engine) {
            case NodeEngine.Simulated _ -> null;
            case NodeEngine.Docker docker -> {
                if (!docker.isMissing()) {
                    last.write(docker);
                }
                yield null;
            }
            case NodeEngine.Embedded(var directory, var range) -> {
                last.forget();
                var own = new EmbeddedEngine(EngineSettings.of(directory, nodes));
                var progress = new Progress(dataDirectory);
                yield EngineKeeper.start(own, progress::tell);
            }
        };
    }

    /** Returns when the engine runs or the first attempt to start it has failed. */
    void await() throws InterruptedException {
        if (keeper != null) {
            keeper.awaitFirstAttempt();
        }
    }

    /** Leaves the engine to the containers that run on it. */
    @Override
    public void close() {
        upkeep.close();
        if (keeper != null) {
            keeper.close();
        }
    }
}
