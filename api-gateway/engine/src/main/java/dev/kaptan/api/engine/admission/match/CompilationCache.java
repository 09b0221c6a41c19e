package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.engine.storage.cache.CachedObject;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Caches values compiled from API objects until those objects change. */
public final class CompilationCache<T> {

    private record CompiledEntry<T>(long revision, T value) {}

    private final Map<String, CompiledEntry<T>> known = new ConcurrentHashMap<>();
    private final Function<ObjectNode, T> reader;

    public CompilationCache(Function<ObjectNode, T> reader) {
        this.reader = reader;
    }

    public T get(CachedObject object) {
        CompiledEntry<T> compiledEntry = known.get(object.key());
        if (compiledEntry == null || compiledEntry.revision() != object.revision()) {
            compiledEntry = new CompiledEntry<>(object.revision(), reader.apply(object.tree()));
            known.put(object.key(), compiledEntry);
        }
        return compiledEntry.value();
    }

    /** Evicts the entries of deleted objects. */
    public void retainOnly(List<CachedObject> objects) {
        if (known.size() > objects.size()) {
            known.keySet().retainAll(objects.stream().map(CachedObject::key).toList());
        }
    }
}
