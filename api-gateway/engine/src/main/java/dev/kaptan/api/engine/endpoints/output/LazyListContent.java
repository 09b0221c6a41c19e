package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.storage.cache.CachedObject;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Consumer;

/**
 * Base class for list responses whose items must be converted from the cached JSON. Encoding is
 * deferred until first use, so that memory can be reserved beforehand. Only one object is parsed at
 * a time.
 */
abstract class LazyListContent implements Content {

    private final List<CachedObject> objects;
    private @Nullable List<byte[]> parts;

    LazyListContent(List<CachedObject> objects) {
        this.objects = objects;
    }

    /** Encodes the whole response; called once. */
    abstract List<byte[]> encode();

    /** Encodes the items, sharing CPU time fairly with other large responses. */
    final void forEachObject(Consumer<CachedObject> item) {
        try (var permit = new EncodingPermit()) {
            for (CachedObject object : objects) {
                item.accept(object);
                permit.yieldIfExpired();
            }
        }
    }

    private List<byte[]> parts() {
        List<byte[]> encoded = parts;
        if (encoded == null) {
            encoded = encode();
            parts = encoded;
        }
        return encoded;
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
