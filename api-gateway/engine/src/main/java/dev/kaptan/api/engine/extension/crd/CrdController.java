package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.ObjectDeleter;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.CacheSyncLoop;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.ObjectSelection;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.ObjectIsolation;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps the resource registry in sync with the stored CustomResourceDefinitions. Several servers
 * may run it concurrently: all reach the same decisions, and each writes only what is still
 * missing.
 */
public final class CrdController implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CrdController.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(10);

    /** How long a request for a custom resource waits until its CRD is served. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** How long discovery waits for the newest CRDs before it responds without them. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(2);

    private record ObservedCrd(long revision, Crd crd) {}

    private final ServedResource crds;
    private final ResourceRegistry registry;
    private final CrdStatusWriter writer;
    private final CrdKindCache served;
    private final CrdFinalizer cleanup;
    private final Clock clock;
    private Map<String, ObservedCrd> known = new HashMap<>();

    /** The API groups whose CRDs have changed since the last successful reconciliation. */
    private final Set<String> dirtyGroups = new HashSet<>();

    private List<Kind> kinds = List.of();
    private volatile Set<String> terminating = Set.of();
    private final ServedCrdRevisionTracker servedRevision = new ServedCrdRevisionTracker();
    private final ObjectIsolation<String> isolation = ObjectIsolation.logging("CRD");
    private final CacheSyncLoop syncLoop;

    private CrdController(
            ServedResource crds,
            ResourceRegistry registry,
            CrdStatusWriter writer,
            CrdKindFactory factory,
            CrdFinalizer cleanup,
            Clock clock) {
        this.crds = crds;
        this.registry = registry;
        this.writer = writer;
        this.served = new CrdKindCache(factory, registry.current().kinds());
        this.cleanup = cleanup;
        this.clock = clock;
        this.syncLoop =
                new CacheSyncLoop(
                        "CustomResourceDefinitions",
                        () -> crds.cache().watch(ObjectSelection.all(crds.prefix("")), 0),
                        () -> reconcile(crds.cache().consistent()) ? RESYNC_PERIOD : RETRY_DELAY);
    }

    /**
     * Creates the controller.
     *
     * @param registry a registry that serves CustomResourceDefinitions
     * @param rules compiles {@code x-kubernetes-validations}
     */
    public static CrdController of(
            ResourceRegistry registry,
            WritePipeline pipeline,
            ObjectDeleter deletion,
            ValidationRuleCompiler rules,
            CrdConverterFactory webhooks,
            Clock clock) {
        ServedResource crds =
                registry.current()
                        .require("apiextensions.k8s.io", "v1", "customresourcedefinitions");
        var writer = new CrdStatusWriter(crds, pipeline);
        var factory = new CrdKindFactory(rules, webhooks::conversion);
        return new CrdController(
                crds,
                registry,
                writer,
                factory,
                new CrdFinalizer(registry, factory, writer, deletion, clock),
                clock);
    }

    /** Serves all existing CRDs, then watches them for changes. */
    public void start() {
        CacheSnapshot first = crds.cache().any();
        serve(read(first));
        servedRevision.advance(first.revision());
        syncLoop.start();
    }

    /**
     * Waits until this server serves the stored revision of a CRD; returns immediately if the CRD
     * does not exist. Another API server may have reported the CRD as Established already (ADR 44).
     *
     * @param name the name of the CRD, such as {@code crontabs.example.com}
     * @throws ApiException Timeout if the server does not catch up within ten seconds
     * @throws StoreException if the store is unavailable
     */
    public void awaitServed(String name) {
        CachedObject stored = crds.cache().consistent().get(crds.key("", name));
        if (stored != null && !awaitRevision(stored.revision(), REQUEST_TIMEOUT)) {
            throw ApiException.timeout(
                    "CustomResourceDefinition " + name + " is still being loaded", 1);
        }
    }

    /**
     * Waits up to two seconds until this server serves all stored CRDs. It never fails, because
     * discovery must also work while the store is unavailable.
     */
    public void awaitAllServed() {
        try {
            BlockingIoThreads.builder()
                    .name("crd-catch-up")
                    .start(this::catchUp)
                    .join(DISCOVERY_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void catchUp() {
        try {
            long newest =
                    crds.cache().consistent().all(crds.prefix("")).stream()
                            .mapToLong(CachedObject::revision)
                            .max()
                            .orElse(0);
            awaitRevision(newest, DISCOVERY_TIMEOUT);
        } catch (ApiException | StoreException e) {
            LOG.debug("discovery may lack the newest CRDs: {}", e.getMessage());
        }
    }

    private boolean awaitRevision(long revision, Duration timeout) {
        try {
            return servedRevision.await(revision, timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns whether a resource's CRD is being deleted, so that new objects are rejected. */
    public boolean isTerminating(String qualifiedResource) {
        return terminating.contains(qualifiedResource);
    }

    @Override
    public void close() {
        syncLoop.close();
        cleanup.close();
    }

    /**
     * Resolves names, serves the CRDs that have accepted names, and updates their status.
     *
     * @param state the cached CRDs, including this controller's earlier status writes; a CRD that
     *     still lacks its accepted names would stop being served
     * @return false if a retry is needed
     */
    private boolean reconcile(CacheSnapshot state) {
        var all = new ArrayList<>(read(state));
        if (dirtyGroups.isEmpty()) {
            servedRevision.advance(state.revision());
            return true;
        }
        boolean settled =
                writeAll(
                        all,
                        each -> CrdStatusCalculator.withAcceptedNames(each, all, clock.instant()));
        serve(all);
        servedRevision.advance(state.revision());
        settled &=
                writeAll(
                        all,
                        each ->
                                CrdStatusCalculator.withServingCondition(
                                        each, served.failure(each), clock.instant()));
        all.stream()
                .filter(Crd::awaitsCleanup)
                .forEach(crd -> isolation.run(crd.name(), () -> cleanup.begin(crd)));
        settled &= isolation.endSync();
        if (settled) {
            dirtyGroups.clear();
        }
        return settled;
    }

    /**
     * Writes the status that {@code plan} computes for each CRD, if it differs. Skips unchanged API
     * groups, because names conflict only within a group. Returns false if a retry is needed.
     */
    private boolean writeAll(List<Crd> all, Function<Crd, ObjectNode> plan) {
        boolean settled = true;
        for (int i = 0; i < all.size(); i++) {
            Crd crd = all.get(i);
            int index = i;
            if (dirtyGroups.contains(crd.group())) {
                settled &=
                        Boolean.TRUE.equals(
                                isolation.call(
                                        crd.name(),
                                        () ->
                                                plan.apply(crd).equals(crd.tree())
                                                        || write(all, index, plan)));
            }
        }
        return settled;
    }

    /** Writes one CRD's status and updates {@code all}. Returns false if a retry is needed. */
    private boolean write(List<Crd> all, int index, Function<Crd, ObjectNode> change) {
        Crd crd = all.get(index);
        try {
            all.set(index, writer.write(crd, change));
            return true;
        } catch (ApiException | StoreException e) {
            LOG.debug("Failed to write the status of CRD {}: {}", crd.name(), e.getMessage());
            return e instanceof ApiException rejection && rejection.reason().equals("NotFound");
        }
    }

    private void serve(List<Crd> all) {
        terminating =
                all.stream()
                        .filter(Crd::terminating)
                        .map(Crd::name)
                        .collect(Collectors.toUnmodifiableSet());
        List<Kind> now = served.of(all.stream().filter(Crd::served).toList());
        if (!now.equals(kinds)) {
            registry.change(others -> withoutCustom(others).plus(now));
            kinds = now;
        }
    }

    private static Kinds withoutCustom(Kinds kinds) {
        return kinds.without(kind -> kind.strategy() instanceof CustomResourceStrategy);
    }

    /** Returns all CRDs, oldest first. Each revision is parsed only once. */
    private List<Crd> read(CacheSnapshot state) {
        Map<String, ObservedCrd> next = new HashMap<>();
        for (CachedObject object : state.all(crds.prefix(""))) {
            ObservedCrd current = known.remove(object.key());
            if (current == null || current.revision() != object.revision()) {
                current = new ObservedCrd(object.revision(), Crd.parse(object.stored()));
                dirtyGroups.add(current.crd().group());
            }
            next.put(object.key(), current);
        }
        known.values().forEach(gone -> dirtyGroups.add(gone.crd().group()));
        known = next;
        return next.values().stream().map(ObservedCrd::crd).sorted(Crd.BY_AGE).toList();
    }
}
