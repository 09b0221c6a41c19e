package dev.kaptan.cli.manifests;

import dev.kaptan.cli.manifests.ManifestDirectory.FileVersion;
import dev.kaptan.client.workqueue.Backoff;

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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Looks at a folder of manifests each second, and brings the cluster to what its files say. */
public final class ManifestReconciler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ManifestReconciler.class);
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Backoff RETRIES =
            Backoff.exponential(Duration.ofSeconds(5), Duration.ofMinutes(5));

    private final Supplier<KubernetesClient> clients;
    private final ManifestDirectory folder;
    private final Consumer<List<String>> report;
    private final InstantSource clock;

    /** Those that the last look found; files that are being written look different each time. */
    private Map<String, FileVersion> seen = Map.of();

    private Map<String, FileVersion> applied = Map.of();
    private Set<String> troubled = Set.of();
    private List<String> told = List.of();
    private int failures;
    private Instant due = Instant.MAX;
    private @Nullable KubernetesClient client;
    private volatile @Nullable Thread thread;

    /**
     * @param clients of an administrator, asked for one at the start
     * @param report gets a line on what is applied and one for each mistake, whenever they change
     */
    public ManifestReconciler(
            Supplier<KubernetesClient> clients,
            Path folder,
            Consumer<List<String>> report,
            InstantSource clock) {
        this.clients = clients;
        this.folder = new ManifestDirectory(folder);
        this.report = report;
        this.clock = clock;
    }

    /**
     * Applies all files, and goes on in the background until it is closed. To be called again when
     * the cluster has got another state.
     */
    public void start() throws InterruptedException {
        var before = thread;
        if (before != null) {
            thread = null;
            before.interrupt();
            before.join();
        }
        if (client == null) {
            client = clients.get();
        }
        applied = Map.of();
        look(true);
        var follower = Thread.ofVirtual().name("manifests").unstarted(this::follow);
        thread = follower;
        follower.start();
    }

    private void follow() {
        try {
            while (Thread.currentThread().equals(thread)) {
                Thread.sleep(LOOK);
                look(false);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * One look at the folder.
     *
     * @param first whether files are taken as they are; else they must have been so at the last
     *     look, since editors replace a file by removing it first
     */
    void look(boolean first) {
        var api = client;
        if (api == null) {
            return;
        }
        try {
            Map<String, FileVersion> files = folder.files();
            boolean settled = first || files.equals(seen);
            seen = files;
            boolean again = !clock.instant().isBefore(due);
            if (settled && files.isEmpty()) {
                keepObjects("has no manifests");
            } else if (settled && (first || again || !files.equals(applied))) {
                roll(api, files);
            }
        } catch (IOException e) {
            keepObjects("cannot be read (%s)".formatted(e));
        } catch (KubernetesClientException e) {
            LOG.debug("the API does not take manifests: {}", e.getMessage());
            retryLater();
        } catch (RuntimeException e) { // of the client, about an object that nobody thought of
            tell(List.of("%s cannot be applied: %s".formatted(folder.root(), e)));
            retryLater();
        }
    }

    /** The folder may be on a volume that is not mounted. All files are applied when it is back. */
    private void keepObjects(String reason) {
        applied = Map.of();
        tell(List.of("%s %s: its objects stay as they are".formatted(folder.root(), reason)));
    }

    private void roll(KubernetesClient api, Map<String, FileVersion> files) {
        var changed = new HashSet<>(troubled);
        files.forEach((name, stamp) -> {
            if (!stamp.equals(applied.get(name))) {
                changed.add(name);
            }
        });
        if (!files.equals(applied)) {
            failures = 0;
        }
        applied = files;
        troubled = Set.copyOf(changed); // so they are if this ends with an exception
        var result = ManifestApplier.of(api, folder, files.keySet(), changed);
        troubled = Set.copyOf(result.problems().keySet());
        if (troubled.isEmpty()) {
            due = Instant.MAX;
        } else {
            retryLater();
        }
        var lines = new ArrayList<String>();
        lines.add("%d objects of %s".formatted(result.objects(), folder.root()));
        result.problems().values().forEach(lines::addAll);
        tell(lines);
    }

    private void retryLater() {
        due = clock.instant().plus(RETRIES.after(failures));
        failures++;
    }

    private void tell(List<String> lines) {
        if (!lines.equals(told)) {
            lines.forEach(line -> LOG.info("manifests: {}", line));
            told = List.copyOf(lines);
            report.accept(told);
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
