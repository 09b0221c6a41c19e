package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.storage.cache.CachedObject;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Consumer;

/**
 * A list whose items are not the bytes of the cache. It is made when it is first needed, item by
 * item: its memory can be counted before, and one object at a time is a tree.
 */
abstract class LazyListContent implements Content {

    private final List<CachedObject> objects;
    private @Nullable List<byte[]> parts;

    LazyListContent(List<CachedObject> objects) {
        this.objects = objects;
    }

    /** Makes the whole answer; called once. */
    abstract List<byte[]> make();

    /** Makes the items, in turn with other long answers. */
    final void forEachObject(Consumer<CachedObject> item) {
        try (var turn = new EncodingPermit()) {
            for (CachedObject object : objects) {
                item.accept(object);
                turn.passOn();
            }
        }
    }

    private List<byte[]> parts() {
        List<byte[]> made = parts;
        if (made == null) {
            made = make();
            parts = made;
        }
        return made;
    }

    @Override
    public final long memory() {
        return objects.stream().mapToLong(object -> object.stored().length).sum();
    }

    @Override
    public final long length() {
        return parts().stream().mapToLong(part -> part.length).sum();
    }

    @Override
    public final void writeTo(OutputStream out) throws IOException {
        for (byte[] part : parts()) {
            out.write(part);
        }
    }
}
