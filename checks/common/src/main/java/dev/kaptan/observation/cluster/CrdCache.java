package dev.kaptan.observation.cluster;

import dev.kaptan.api.engine.extension.crd.CrdSchema;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.intercept.Author;
import dev.kaptan.cluster.memory.IdleWait;
import dev.kaptan.observation.timeline.RecordingStore;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Gives one cluster the CRDs that another cluster of the JVM has stored for the same manifests,
 * which saves about a second for each megabyte (ADR 129). Thread-safe.
 */
final class CrdCache {

    private static final String PREFIX =
            "/registry/apiextensions.k8s.io/customresourcedefinitions/";
    private static final long MAX_BYTES = 16 << 20;
    private static final Duration ESTABLISH_TIMEOUT = Duration.ofSeconds(5);

    /** The oldest entry is first. It is searched linearly, because sources are costly to hash. */
    private static final Deque<Installation> KNOWN = new ArrayDeque<>();

    /**
     * All that determines the stored CRDs.
     *
     * @param others the checksums of the existing CRDs, whose names may conflict
     */
    private record Input(KubernetesRelease release, List<Long> others, Object source) {}

    private record Installation(Input input, List<StoredCrd> crds) {}

    /**
     * @param outline keeps the compiled schemas in memory while no cluster uses them
     */
    private record StoredCrd(KeyValueStore.Entry entry, ObjectNode outline) {

        byte[] with(Consumer<ObjectNode> change) {
            var changed = outline.deepCopy();
            change.accept(changed);
            if (changed.equals(outline)) {
                return entry.value();
            }
            var whole = Json.parseObject(entry.value());
            change.accept(whole);
            return Json.bytes(whole);
        }

        /** Returns whether it has only been written by its creator and for its status. */
        boolean isAsCreated() {
            var metadata = outline.path("metadata");
            return metadata.path("generation").asLong(0) == 1
                    && metadata.path("managedFields").size() == 2
                    && !MetadataFields.isDeleting(outline);
        }

        boolean isEstablished() {
            return JsonStatusCondition.isTrue(outline, JsonStatusCondition.ESTABLISHED);
        }
    }

    private final RecordingStore store;
    private final InMemoryServerSettings settings;

    /** A CRD that is deleted and installed again must get a new UID. */
    private final Set<String> usedUids = ConcurrentHashMap.newKeySet();

    CrdCache(RecordingStore store, InMemoryServerSettings settings) {
        this.store = store;
        this.settings = settings;
    }

    void install(Object source, Supplier<List<String>> create, Consumer<ObjectNode> adapt) {
        long start = store.currentRevision();
        var input =
                new Input(
                        settings.apis().release(),
                        list(PREFIX).map(CrdCache::checksum).toList(),
                        source);
        var known = find(input);
        if (known != null
                && !hasDynamicAdmission()
                && known.crds().stream().allMatch(this::claim)) {
            for (var crd : known.crds()) {
                store.as(
                        new Author("kaptan", false, "create"),
                        () -> store.put(crd.entry().key(), crd.with(adapt), 0));
            }
            return;
        }
        var names = create.get();
        if (known != null || names.isEmpty() || hasDynamicAdmission()) {
            return;
        }
        IdleWait.poll(
                () -> read(names).allMatch(StoredCrd::isEstablished) ? List.of() : names,
                ESTABLISH_TIMEOUT);
        var crds =
                read(names)
                        .filter(crd -> crd.entry().createRevision() > start)
                        .filter(crd -> crd.isEstablished() && crd.isAsCreated() && claim(crd))
                        .toList();
        if (crds.size() == names.size()) {
            add(new Installation(input, crds));
        }
    }

    private boolean claim(StoredCrd crd) {
        return usedUids.add(MetadataFields.uid(crd.outline()));
    }

    /** Returns whether a plugin, a webhook or a policy might change or reject a CRD. */
    private boolean hasDynamicAdmission() {
        return !settings.plugins().all().isEmpty()
                || Stream.of("/registry/mutating", "/registry/validating")
                        .anyMatch(prefix -> list(prefix).findAny().isPresent());
    }

    private Stream<KeyValueStore.Entry> list(String prefix) {
        return store.list(prefix, null, 0, 0).entries().stream();
    }

    private Stream<StoredCrd> read(List<String> names) {
        return names.stream()
                .map(name -> store.get(PREFIX + name))
                .filter(Objects::nonNull)
                .map(entry -> new StoredCrd(entry, CrdSchema.parseCrd(entry.value())));
    }

    private static long checksum(KeyValueStore.Entry entry) {
        var checksum = new CRC32C();
        checksum.update(entry.value());
        return checksum.getValue();
    }

    private static synchronized @Nullable Installation find(Input input) {
        return KNOWN.stream().filter(each -> each.input().equals(input)).findFirst().orElse(null);
    }

    private static synchronized void add(Installation installation) {
        if (find(installation.input()) == null) {
            KNOWN.add(installation);
        }
        while (KNOWN.size() > 1
                && KNOWN.stream()
                                .flatMap(each -> each.crds().stream())
                                .mapToLong(crd -> crd.entry().value().length)
                                .sum()
                        > MAX_BYTES) {
            KNOWN.remove();
        }
    }
}
