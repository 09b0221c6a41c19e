package dev.kaptan.standalone.config.manifests;

import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.standalone.config.manifests.ManifestDirectory.FileVersion;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Polls a directory of manifests every second and reconciles the cluster with its files. */
public final class ManifestReconciler implements AutoCloseable {

    /** The storage key, below {@code /registry/}, of the list of the objects that it may prune. */
    public static final String INVENTORY =
            "configmaps/" + ManifestInventory.NAMESPACE + "/" + ManifestInventory.NAME;

    private static final Logger LOG = LoggerFactory.getLogger(ManifestReconciler.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration QUICK_POLL_INTERVAL = Duration.ofMillis(100);
    private static final Backoff RETRIES =
            Backoff.exponential(Duration.ofSeconds(5), Duration.ofMinutes(5));

    /** Bounds the requests of an idle cluster that has kept many objects. */
    private static final int KEPT_CHECKS_PER_POLL = 5;

    private final Supplier<KubernetesClient> clients;
    private final ManifestDirectory manifestDirectory;
    private final @Nullable String node;
    private final Consumer<List<String>> report;
    private final InstantSource clock;

    /** The file versions from the last poll, used to wait until files stop changing. */
    private Map<String, FileVersion> seen = Map.of();

    private boolean unconfirmed;
    private Map<String, FileVersion> applied = Map.of();
    private Set<String> failedFiles = Set.of();
    private List<AppliedObjectRef> kept = new ArrayList<>();
    private List<String> lastReport = List.of();
    private int failures;
    private Instant nextRetry = Instant.MAX;
    private @Nullable KubernetesClient client;
    private volatile @Nullable Thread thread;

    /**
     * Creates a reconciler without starting it.
     *
     * @param clients supplies an admin client for each start
     * @param node the name of a joined control plane node; null on the first host
     * @param report receives a summary line and one line per error, whenever they change
     */
    public ManifestReconciler(
            Supplier<KubernetesClient> clients,
            List<Path> roots,
            @Nullable String node,
            Consumer<List<String>> report,
            InstantSource clock) {
        this.clients = clients;
        this.manifestDirectory = new ManifestDirectory(roots);
        this.node = node;
        this.report = report;
        this.clock = clock;
    }

    /**
     * Applies all files, then polls in the background until closed. Call it again after loading a
     * snapshot.
     */
    public void start() throws InterruptedException {
        var before = thread;
        if (before != null) {
            thread = null;
            before.interrupt();
            before.join();
        }
        applyAll();
        var follower = Thread.ofVirtual().name("manifests").unstarted(this::poll);
        thread = follower;
        follower.start();
    }

    /** Applies all files with a new client. */
    void applyAll() {
        if (client != null) {
            client.close();
        }
        client = clients.get();
        applied = Map.of();
        sync(true);
    }

    private void poll() {
        try {
            while (Thread.currentThread().equals(thread)) {
                Thread.sleep(untilNextPoll());
                sync(false);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * A change is applied sooner unless a file is gone or shorter, as while it is rewritten.
     * Pruning always waits for the whole interval.
     */
    Duration untilNextPoll() {
        boolean hasGrown =
                unconfirmed
                        && applied.entrySet().stream()
                                .allMatch(old -> {
                                    var now = seen.get(old.getKey());
                                    return now != null && now.size() >= old.getValue().size();
                                });
        return hasGrown ? QUICK_POLL_INTERVAL : POLL_INTERVAL;
    }

    /**
     * Syncs the directory once. Changes are applied only when two consecutive polls agree, because
     * editors briefly delete a file when saving it.
     *
     * @param first whether to apply the files without waiting for a second poll
     */
    void sync(boolean first) {
        var api = client;
        if (api == null) {
            return;
        }
        var waited = untilNextPoll();
        unconfirmed = false;
        try {
            Map<String, FileVersion> files = manifestDirectory.files();
            boolean settled = first || files.equals(seen);
            seen = files;
            unconfirmed = !settled;
            boolean again = !clock.instant().isBefore(nextRetry);
            if (settled && files.isEmpty()) {
                keepObjects("has no manifests");
            } else if (settled
                    && (first || again || !files.equals(applied) || isKeptObjectGone(api))) {
                applyChanged(api, files, POLL_INTERVAL.minus(waited));
            }
        } catch (IOException e) {
            keepObjects("cannot be read (%s)".formatted(e));
        } catch (KubernetesClientException e) {
            LOG.debug("Failed to apply manifests: {}", e.getMessage());
            retryLater();
        } catch (RuntimeException e) { // thrown by the client for an unexpected object
            publishReport(
                    List.of("%s cannot be applied: %s".formatted(manifestDirectory.describe(), e)));
            retryLater();
        }
    }

    /** Checks some of the kept objects, and others at the next poll. */
    private boolean isKeptObjectGone(KubernetesClient api) {
        Collections.rotate(kept, KEPT_CHECKS_PER_POLL);
        var pruner = new ManifestPruner(api);
        return !kept.stream().limit(KEPT_CHECKS_PER_POLL).allMatch(pruner::remains);
    }

    /**
     * Reports that the directory is empty or unreadable, and prunes nothing. All files are applied
     * again once they reappear.
     */
    private void keepObjects(String reason) {
        applied = Map.of();
        publishReport(
                List.of(
                        "%s %s: its objects are left unchanged"
                                .formatted(manifestDirectory.describe(), reason)));
    }

    /** Returns whether the files are still the same after a while, and else forgets the pass. */
    private boolean remain(Map<String, FileVersion> files, Duration wait) {
        try {
            Thread.sleep(wait);
            if (manifestDirectory.files().equals(files)) {
                return true;
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.debug("Failed to list the manifests again: {}", e.getMessage());
        }
        applied = Map.of();
        return false;
    }

    /** Prunes only if the files stay as they are for {@code beforePruning}. */
    private void applyChanged(
            KubernetesClient api, Map<String, FileVersion> files, Duration beforePruning) {
        var changed = new HashSet<>(failedFiles);
        files.forEach((name, fileVersion) -> {
            if (!fileVersion.equals(applied.get(name))) {
                changed.add(name);
            }
        });
        if (!files.equals(applied)) {
            failures = 0;
        }
        applied = files;
        failedFiles = Set.copyOf(changed); // they count as failed if the pass throws
        var result =
                ManifestApplier.of(
                        api,
                        manifestDirectory,
                        node,
                        files.keySet(),
                        changed,
                        () -> remain(files, beforePruning));
        failedFiles = Set.copyOf(result.problems().keySet());
        kept = new ArrayList<>(result.kept().keySet());
        if (failedFiles.isEmpty()) {
            nextRetry = Instant.MAX;
        } else {
            retryLater();
        }
        var lines = new ArrayList<String>();
        lines.add("%d objects from %s".formatted(result.objects(), manifestDirectory.describe()));
        result.problems().values().forEach(lines::addAll);
        lines.addAll(result.kept().values());
        publishReport(lines);
    }

    private void retryLater() {
        nextRetry = clock.instant().plus(RETRIES.after(failures));
        failures++;
    }

    private void publishReport(List<String> lines) {
        if (!lines.equals(lastReport)) {
            lines.forEach(line -> LOG.info("manifests: {}", line));
            lastReport = List.copyOf(lines);
            report.accept(lastReport);
        }
    }

    @Override
    public void close() {
        if (thread != null) {
            thread.interrupt();
        }
        if (client != null) {
            client.close();
        }
    }
}
