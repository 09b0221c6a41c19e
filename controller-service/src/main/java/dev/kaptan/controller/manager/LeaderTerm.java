package dev.kaptan.controller.manager;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.serviceaccount.ServiceAccountClients;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.loop.ParallelWriteExecutor;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * One leadership term, with its own informers and controllers, which are all stopped when it ends.
 */
final class LeaderTerm implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderTerm.class);
    private static final Duration SYNC_LOG_INTERVAL = Duration.ofSeconds(30);
    private static final Duration SECRETS_TIMEOUT = Duration.ofSeconds(10);

    private final SharedInformers informers;
    private final ServiceAccountClients accounts;
    private final ParallelWriteExecutor writes;
    private final List<ControlLoop> loops;
    private final Thread starter;

    LeaderTerm(
            KubernetesClient client,
            SharedInformers informers,
            ControllerFactory controllers,
            EventRecorder events,
            InstantSource clock,
            int maxConcurrentWrites,
            ControlLoopFactory factory) {
        this.informers = informers;
        accounts = ServiceAccountClients.open(client, "kube-system", clock);
        writes = new ParallelWriteExecutor(maxConcurrentWrites);
        loops =
                factory.create(
                        new ManagerContext(
                                client,
                                informers,
                                controllers,
                                events,
                                clock,
                                writes,
                                new ServerRelease(client),
                                accounts::of));
        starter = BlockingIoThreads.builder().name("controllers-start").unstarted(this::run);
    }

    void start() {
        starter.start();
    }

    /** Starts the informers, waits for their caches to sync, and then starts the controllers. */
    private void run() {
        informers.start();
        try {
            awaitCaches();
            for (var loop : loops) {
                loop.start();
            }
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Does not wait long for Secrets, whose list waits as long as a KMS plugin is unavailable.
     * Their controllers tolerate a cache that has not synced.
     */
    private void awaitCaches() throws InterruptedException {
        for (var timeout = SECRETS_TIMEOUT;
                !informers.awaitSync(timeout);
                timeout = SYNC_LOG_INTERVAL) {
            var unsynced = informers.unsynced();
            if (unsynced.stream()
                    .allMatch(path -> path.matches("/api/v1/(namespaces/[^/]+/)?secrets"))) {
                LOG.warn("Starting the controllers without these caches: {}", unsynced);
                return;
            }
            LOG.warn("Still waiting for the informer caches to sync: {}", unsynced);
        }
    }

    boolean isPastListing() {
        return starter.getState() == Thread.State.TERMINATED && informers.isPastListing();
    }

    List<String> unsynced() {
        return informers.unsynced();
    }

    @Override
    public void close() {
        starter.interrupt();
        try {
            starter.join();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        informers.close();
        loops.forEach(ControlLoop::close);
        writes.close();
        accounts.close();
    }
}
