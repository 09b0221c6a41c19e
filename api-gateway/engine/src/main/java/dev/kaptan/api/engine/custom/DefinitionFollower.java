package dev.kaptan.api.engine.custom;

import dev.kaptan.api.engine.cache.CachedObject;
import dev.kaptan.api.engine.cache.ChangeFollower;
import dev.kaptan.api.engine.cache.Selection;
import dev.kaptan.api.engine.cache.Snapshot;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.engine.store.StoreException;
import dev.kaptan.api.engine.write.ObjectDeletion;
import dev.kaptan.api.engine.write.WritePipeline;
import dev.kaptan.api.model.custom.CustomSchema;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.rule.RuleCompiler;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.WaitingThreads;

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
public final class DefinitionFollower implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DefinitionFollower.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Each waits for the cache as long as a request does, some seconds. */
    private static final int START_ATTEMPTS = 20;

    private static final Duration IDLE = Duration.ofMinutes(10);

    /** How long a request for a custom resource waits until its CRD is served. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** How long discovery waits for the newest CRDs before it responds without them. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(2);

    /** A definition; its schemas are large, and needed only until kinds are made of them. */
    private record Known(long revision, Definition definition) {
        Known withoutVersions() {
            return definition.versions().isEmpty()
                    ? this
                    : new Known(revision, definition.withoutVersions());
        }
    }

    private final Resource definitions;
    private final ResourceRegistry registry;
    private final DefinitionWriter writer;
    private final ServedKinds served;
    private final InstanceCleanup cleanup;
    private final Clock clock;
    private Map<String, Known> known = new HashMap<>();

    /** Groups with a change that is not settled yet. Definitions of others need no look. */
    private final Set<String> unsettled = new HashSet<>();

    private List<Kind> kinds = List.of();
    private volatile Set<String> terminating = Set.of();
    private final ServedRevision servedRevision = new ServedRevision();
    private final ChangeFollower follower;

    private DefinitionFollower(
            Resource definitions,
            ResourceRegistry registry,
            DefinitionWriter writer,
            CustomKinds factory,
            InstanceCleanup cleanup,
            Clock clock) {
        this.definitions = definitions;
        this.registry = registry;
        this.writer = writer;
        this.served = new ServedKinds(factory);
        this.cleanup = cleanup;
        this.clock = clock;
        this.follower =
                new ChangeFollower(
                        "CustomResourceDefinitions",
                        () -> definitions.cache().watch(Selection.all(definitions.prefix("")), 0),
                        () -> reconcile(definitions.cache().consistent()) ? IDLE : PAUSE);
    }

    /**
     * @param registry that has the kind CustomResourceDefinition
     * @param rules understands {@code x-kubernetes-validations}
     */
    public static DefinitionFollower of(
            ResourceRegistry registry,
            WritePipeline pipeline,
            ObjectDeletion deletion,
            RuleCompiler rules,
            Webhooks webhooks,
            Clock clock) {
        Resource definitions =
                registry.current()
                        .require("apiextensions.k8s.io", "v1", "customresourcedefinitions");
        var writer = new DefinitionWriter(definitions, pipeline);
        var factory =
                new CustomKinds(schema -> CustomSchema.of(schema, rules), webhooks::conversion);
        return new DefinitionFollower(
                definitions,
                registry,
                writer,
                factory,
                new InstanceCleanup(registry, factory, writer, deletion, clock),
                clock);
    }

    /** Serves all definitions that are there, then follows their changes. */
    public void start() {
        Snapshot first = firstState();
        serve(read(first));
        servedRevision.advance(first.revision());
        follower.start();
    }

    /** Many large definitions may take longer to read than any request would wait. */
    private Snapshot firstState() {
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
            WaitingThreads.builder()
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
    private boolean reconcile(Snapshot state) {
        var all = new ArrayList<>(read(state));
        if (unsettled.isEmpty()) {
            servedRevision.advance(state.revision());
            return true;
        }
        boolean settled = writeAll(all, each -> StatusPlan.named(each, all, clock.instant()));
        serve(all);
        servedRevision.advance(state.revision());
        settled &=
                writeAll(
                        all,
                        each -> StatusPlan.served(each, served.failure(each), clock.instant()));
        all.stream().filter(Definition::cleansUp).forEach(cleanup::begin);
        if (settled) {
            unsettled.clear();
        }
        return settled;
    }

    /**
     * Writes each status that a plan changes; false where one has to be tried again. A change
     * concerns its own group only, within which names are taken.
     */
    private boolean writeAll(List<Definition> all, Function<Definition, ObjectNode> plan) {
        boolean settled = true;
        for (int i = 0; i < all.size(); i++) {
            Definition definition = all.get(i);
            if (unsettled.contains(definition.group())
                    && !plan.apply(definition).equals(definition.tree())) {
                settled &= write(all, i, plan);
            }
        }
        return settled;
    }

    /** Writes a status and takes the result over; false where that has to be tried again. */
    private boolean write(
            List<Definition> all, int index, Function<Definition, ObjectNode> change) {
        Definition definition = all.get(index);
        try {
            all.set(index, writer.write(definition, change));
            return true;
        } catch (ApiException | StoreException e) {
            LOG.debug("the status of {} is not written: {}", definition.name(), e.getMessage());
            return e instanceof ApiException refusal && refusal.reason().equals("NotFound");
        }
    }

    private void serve(List<Definition> all) {
        terminating =
                all.stream()
                        .filter(Definition::terminating)
                        .map(Definition::name)
                        .collect(Collectors.toUnmodifiableSet());
        List<Kind> now = served.of(all.stream().filter(Definition::served).toList());
        if (!now.equals(kinds)) {
            registry.change(others -> withoutCustom(others).plus(now));
            kinds = now;
        }
        known.replaceAll((key, each) -> each.withoutVersions());
    }

    private static Kinds withoutCustom(Kinds kinds) {
        return kinds.without(kind -> kind.strategy() instanceof CustomStrategy);
    }

    /** All definitions, the oldest first; each revision of one is parsed once. */
    private List<Definition> read(Snapshot state) {
        Map<String, Known> next = new HashMap<>();
        for (CachedObject object : state.all(definitions.prefix(""))) {
            Known current = known.remove(object.key());
            if (current == null || current.revision() != object.revision()) {
                current = new Known(object.revision(), new Definition(object.tree()));
                unsettled.add(current.definition().group());
            }
            next.put(object.key(), current);
        }
        known.values().forEach(gone -> unsettled.add(gone.definition().group()));
        known = next;
        return next.values().stream().map(Known::definition).sorted(Definition.BY_AGE).toList();
    }
}
