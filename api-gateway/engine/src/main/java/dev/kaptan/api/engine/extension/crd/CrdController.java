package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.write.ObjectDeletion;
import dev.kaptan.api.engine.registry.write.WritePipeline;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.cache.CacheSnapshot;
import dev.kaptan.api.engine.storage.cache.CacheSyncLoop;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.cache.ObjectSelection;
import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.status.ApiException;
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
 * Keeps the registry as the CustomResourceDefinitions in the store say. Several servers may follow
 * the same definitions: each decides alike, and writes what is not written yet.
 */
public final class CrdController implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CrdController.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Each waits for the cache as long as a request does, some seconds. */
    private static final int START_ATTEMPTS = 20;

    private static final Duration IDLE = Duration.ofMinutes(10);

    /** How long a request for a custom resource waits until its CRD is served. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** How long discovery waits for the newest CRDs before it responds without them. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(2);

    /** A definition; its schemas are large, and needed only until kinds are made of them. */
    private record ObservedCrd(long revision, Crd definition) {
        ObservedCrd withoutVersions() {
            return definition.versions().isEmpty()
                    ? this
                    : new ObservedCrd(revision, definition.withoutVersions());
        }
    }

    private final ServedResource definitions;
    private final ResourceRegistry registry;
    private final CrdStatusWriter writer;
    private final CrdKindCache served;
    private final CrdFinalizer cleanup;
    private final Clock clock;
    private Map<String, ObservedCrd> known = new HashMap<>();

    /** Groups with a change that is not settled yet. Definitions of others need no look. */
    private final Set<String> unsettled = new HashSet<>();

    private List<Kind> kinds = List.of();
    private volatile Set<String> terminating = Set.of();
    private final ServedRevision servedRevision = new ServedRevision();
    private final CacheSyncLoop follower;

    private CrdController(
            ServedResource definitions,
            ResourceRegistry registry,
            CrdStatusWriter writer,
            CrdKindFactory factory,
            CrdFinalizer cleanup,
            Clock clock) {
        this.definitions = definitions;
        this.registry = registry;
        this.writer = writer;
        this.served = new CrdKindCache(factory);
        this.cleanup = cleanup;
        this.clock = clock;
        this.follower =
                new CacheSyncLoop(
                        "CustomResourceDefinitions",
                        () -> definitions.cache().watch(ObjectSelection.all(definitions.prefix("")), 0),
                        () -> reconcile(definitions.cache().consistent()) ? IDLE : PAUSE);
    }

    /**
     * @param registry that has the kind CustomResourceDefinition
     * @param rules understands {@code x-kubernetes-validations}
     */
    public static CrdController of(
            ResourceRegistry registry,
            WritePipeline pipeline,
            ObjectDeletion deletion,
            ValidationRuleCompiler rules,
            ConversionWebhookFactory webhooks,
            Clock clock) {
        ServedResource definitions =
                registry.current()
                        .require("apiextensions.k8s.io", "v1", "customresourcedefinitions");
        var writer = new CrdStatusWriter(definitions, pipeline);
        var factory =
                new CrdKindFactory(schema -> CustomResourceSchema.of(schema, rules), webhooks::conversion);
        return new CrdController(
                definitions,
                registry,
                writer,
                factory,
                new CrdFinalizer(registry, factory, writer, deletion, clock),
                clock);
    }

    /** Serves all definitions that are there, then follows their changes. */
    public void start() {
        CacheSnapshot first = firstState();
        serve(read(first));
        servedRevision.advance(first.revision());
        follower.start();
    }

    /** Many large definitions may take longer to read than any request would wait. */
    private CacheSnapshot firstState() {
        for (int attempt = 1; ; attempt++) {
            try {
                return definitions.cache().any();
            } catch (ApiException e) {
                if (attempt == START_ATTEMPTS) {
                    throw e;
                }
                LOG.info("still reading the definitions: {}", e.getMessage());
            }
        }
    }

    /**
     * Returns when this server serves the stored revision of a CRD, at once if there is no such
     * CRD. Another server of the same store may have reported it as Established already (ADR 44).
     *
     * @param name of the CRD, such as {@code crontabs.example.com}
     * @throws ApiException Timeout if the server does not catch up within ten seconds
     * @throws StoreException if the store is unavailable
     */
    public void awaitServed(String name) {
        CachedObject stored = definitions.cache().consistent().get(definitions.key("", name));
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
                    definitions.cache().consistent().all(definitions.prefix("")).stream()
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

    /** Whether new objects of a resource are refused, because its definition is being deleted. */
    public boolean isTerminating(String qualifiedResource) {
        return terminating.contains(qualifiedResource);
    }

    @Override
    public void close() {
        follower.close();
        cleanup.close();
    }

    /**
     * Decides names, serves what has some, and says so.
     *
     * @param state must have the statuses that were written before: without its accepted names, a
     *     kind that is served already would be taken away again
     * @return false where something has to be tried again
     */
    private boolean reconcile(CacheSnapshot state) {
        var all = new ArrayList<>(read(state));
        if (unsettled.isEmpty()) {
            servedRevision.advance(state.revision());
            return true;
        }
        boolean settled = writeAll(all, each -> CrdStatusCalculator.named(each, all, clock.instant()));
        serve(all);
        servedRevision.advance(state.revision());
        settled &=
                writeAll(
                        all,
                        each -> CrdStatusCalculator.served(each, served.failure(each), clock.instant()));
        all.stream().filter(Crd::cleansUp).forEach(cleanup::begin);
        if (settled) {
            unsettled.clear();
        }
        return settled;
    }

    /**
     * Writes each status that a plan changes; false where one has to be tried again. A change
     * concerns its own group only, within which names are taken.
     */
    private boolean writeAll(List<Crd> all, Function<Crd, ObjectNode> plan) {
        boolean settled = true;
        for (int i = 0; i < all.size(); i++) {
            Crd definition = all.get(i);
            if (unsettled.contains(definition.group())
                    && !plan.apply(definition).equals(definition.tree())) {
                settled &= write(all, i, plan);
            }
        }
        return settled;
    }

    /** Writes a status and takes the result over; false where that has to be tried again. */
    private boolean write(
            List<Crd> all, int index, Function<Crd, ObjectNode> change) {
        Crd definition = all.get(index);
        try {
            all.set(index, writer.write(definition, change));
            return true;
        } catch (ApiException | StoreException e) {
            LOG.debug("the status of {} is not written: {}", definition.name(), e.getMessage());
            return e instanceof ApiException refusal && refusal.reason().equals("NotFound");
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
        known.replaceAll((key, each) -> each.withoutVersions());
    }

    private static Kinds withoutCustom(Kinds kinds) {
        return kinds.without(kind -> kind.strategy() instanceof CustomResourceStrategy);
    }

    /** All definitions, the oldest first; each revision of one is parsed once. */
    private List<Crd> read(CacheSnapshot state) {
        Map<String, ObservedCrd> next = new HashMap<>();
        for (CachedObject object : state.all(definitions.prefix(""))) {
            ObservedCrd current = known.remove(object.key());
            if (current == null || current.revision() != object.revision()) {
                current = new ObservedCrd(object.revision(), new Crd(object.tree()));
                unsettled.add(current.definition().group());
            }
            next.put(object.key(), current);
        }
        known.values().forEach(gone -> unsettled.add(gone.definition().group()));
        known = next;
        return next.values().stream().map(ObservedCrd::definition).sorted(Crd.BY_AGE).toList();
    }
}
