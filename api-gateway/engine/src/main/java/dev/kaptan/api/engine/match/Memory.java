package dev.kaptan.api.engine.match;

import dev.kaptan.api.engine.cache.CachedObject;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Keeps what is made of cached objects until they change. */
public final class Memory<T> {

    private record Made<T>(long revision, T value) {}

    private final Map<String, Made<T>> known = new ConcurrentHashMap<>();
    private final Function<ObjectNode, T> reader;

    public Memory(Function<ObjectNode, T> reader) {
        this.reader = reader;
    }

    public T get(CachedObject object) {
        Made<T> made = known.get(object.key());
        if (made == null || made.revision() != object.revision()) {
            made = new Made<>(object.revision(), reader.apply(object.tree()));
            known.put(object.key(), made);
        }
        return made.value();
    }

    /** Forgets what is made of objects that are gone. */
    public void keep(List<CachedObject> objects) {
        if (known.size() > objects.size()) {
            known.keySet().retainAll(objects.stream().map(CachedObject::key).toList());
        }
    }
}
