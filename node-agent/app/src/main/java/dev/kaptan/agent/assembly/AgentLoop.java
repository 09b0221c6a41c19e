package dev.kaptan.agent.assembly;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.node.NodeStatusReporter;
import dev.kaptan.agent.shutdown.NodeShutdownManager;
import dev.kaptan.agent.worker.PodHost;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.runtime.RuntimeEventSubscription;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs the agent: starts its loops once the API server is reachable, and stops them on shutdown.
 */
public final class AgentLoop {

    /** The delay before relisting containers, so that a burst of changes causes only one relist. */
    private static final Duration DEBOUNCE = Duration.ofMillis(30);

    /** It starts low, because the embedded engine starts at the same time as the agent. */
    private static final Backoff RETRY = Backoff.exponential(DEBOUNCE, Duration.ofSeconds(2));

    private static final Duration POD_CIDR_TIMEOUT = Duration.ofSeconds(10);

    private final AgentContext context;
    private final NodePodSource pods;
    private final RuntimeRelister containers;
    private final PodHost host;
    private final PodWorkers workers;
    private final NodeStatusReporter reporter;
    private final NodeShutdownManager shutdown;
    private final List<Runnable> others;
    private final ExecutorService threads;
    private final Semaphore changed = new Semaphore(0);
    private volatile boolean running;
    private @Nullable RuntimeEventSubscription subscription;

    /**
     * @param others background loops that start after the initial Pod sync
     */
    AgentLoop(
            AgentContext context,
            NodePodSource pods,
            RuntimeRelister containers,
            PodHost host,
            PodWorkers workers,
            NodeStatusReporter reporter,
            NodeShutdownManager shutdown,
            List<Runnable> others,
            ExecutorService threads) {
        this.context = context;
        this.pods = pods;
        this.containers = containers;
        this.host = host;
        this.workers = workers;

        this.reporter = reporter;
        this.shutdown = shutdown;

        this.others = others;
        this.threads = threads;
    }

    public void start() {
        running = true;
        threads.execute(reporter);
        subscription = containers.onRuntimeEvent(changed::release);
        context.informers().start();
        threads.execute(this::runSyncLoop);
    }

    /**
     * Runs the main sync loop. It first waits for the Pod informer and the container runtime, so
     * that running containers are adopted.
     */
    private void runSyncLoop() {
        try {
            int failures = 0;
            while (!pods.synced() || !containers.relist()) {
                Thread.sleep(pods.synced() ? RETRY.after(failures++) : DEBOUNCE);
            }
            if (!pods.uids().isEmpty()) {
                reporter.awaitPodCidr(POD_CIDR_TIMEOUT); // their sandboxes would fail without it
            }
            context.informers()
                    .of(context.boundPods())
                    .handle(InformerEventHandler.onAny(pod -> wake(pod)));
            containers.cache().onChange(workers::wake);
            others.forEach(threads::execute);
            resyncAll();
            var frequency = context.properties().syncFrequency();
            long timeout = frequency.isZero() ? Long.MAX_VALUE : frequency.toMillis();
            while (running) {
                boolean hinted = changed.tryAcquire(timeout, TimeUnit.MILLISECONDS);
                Thread.sleep(DEBOUNCE);
                changed.drainPermits();
                // No second event reports the change that a failed relist has missed.
                for (failures = 0; running && !containers.relist(); failures++) {
                    Thread.sleep(RETRY.after(failures));
                }
                if (!hinted) {
                    resyncAll();
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void wake(Pod pod) {
        workers.wake(pods.uid(pod));
    }

    /** Resyncs every Pod that is known to the API, to the runtime or on disk. */
    private void resyncAll() {
        var uids = new HashSet<>(pods.uids());
        uids.addAll(containers.cache().all().keySet());
        uids.addAll(host.uids());
        uids.forEach(workers::resync);
    }

    public void stop() {
        shutdown.beforeStop(reporter::wake);
        running = false;
        if (subscription != null) {
            subscription.close();
        }
        workers.close();
    }
}
