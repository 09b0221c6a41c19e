package dev.kaptan.standalone.engine;

import dev.kaptan.runtime.embedded.EngineUpdater;
import dev.kaptan.runtime.embedded.NetworkToolsFetcher;
import dev.kaptan.standalone.supervisor.StartupProgressReporter;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Downloads missing network tools, and checks for newer packages in the background. */
public final class PackageUpdateChecker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PackageUpdateChecker.class);

    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);
    private static final Duration CHECK_INTERVAL = Duration.ofHours(1);

    private final NodeEngine engine;
    private final NetworkToolsFetcher tools;
    private final EngineUpdater updates;
    private final Thread thread =
            Thread.ofVirtual().name("package-update-checker").unstarted(this::run);

    private PackageUpdateChecker(Path dataDirectory, NodeEngine engine) {
        this.engine = engine;
        this.tools = new NetworkToolsFetcher(EngineSelector.tools(dataDirectory));
        this.updates = new EngineUpdater(EngineSelector.directory(dataDirectory));
    }

    /**
     * Starts the checker. Blocks until missing network tools are downloaded, because Services do
     * not work without them.
     */
    public static PackageUpdateChecker start(Path dataDirectory, NodeEngine engine)
            throws IOException, InterruptedException {
        var updateChecker = new PackageUpdateChecker(dataDirectory, engine);
        if (updateChecker.tools.failure() == null && updateChecker.needsTools()) {
            updateChecker.tools.fetch(new StartupProgressReporter(dataDirectory)::report);
        }
        updateChecker.thread.start();
        return updateChecker;
    }

    /** Returns whether network tools are missing and the Pods run on this host. */
    private boolean needsTools() {
        return switch (engine) {
            case NodeEngine.Simulated _ -> false;
            case NodeEngine.Embedded _ -> tools.needsFetch();
            case NodeEngine.Docker docker -> docker.isLocal() && tools.needsFetch();
        };
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(sync());
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Downloads missing tools, checks for updates if due, and returns the time until the next sync.
     */
    private Duration sync() throws InterruptedException {
        try {
            if (needsTools()) {
                tools.fetch(LOG::debug);
            }
            if (updates.isCheckDue()) {
                updates.check();
            }
        } catch (IOException e) {
            LOG.debug("Failed to check the downloaded packages", e);
        }
        boolean mayNeedTools = engine instanceof NodeEngine.Docker docker && !docker.isLocal();
        return mayNeedTools || needsTools() ? RETRY_INTERVAL : CHECK_INTERVAL;
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
