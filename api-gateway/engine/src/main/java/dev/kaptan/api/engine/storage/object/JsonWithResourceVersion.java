package dev.kaptan.api.engine.storage.object;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;

/**
 * An object's stored JSON, into which the resourceVersion is inserted on output. It shares the
 * stored bytes, so that caches do not duplicate them.
 */
public final class JsonWithResourceVersion {

    private static final byte[] METADATA = "\"metadata\":{".getBytes(US_ASCII);
    private static final byte[] UNTYPED_START = "{\"metadata\":{".getBytes(US_ASCII);
    private static final byte[] REVISION = "\"resourceVersion\":\"".getBytes(US_ASCII);

    private final byte[] stored;

    /**
     * The offset just inside the {@code metadata} object, where the resourceVersion is inserted.
     */
    private final int open;

    /**
     * The offset at which {@code stored} continues after the inserted resourceVersion, skipping any
     * existing one.
     */
    private final int rest;

    private final byte[] inserted;

    /**
     * Wraps an object's JSON without copying it.
     *
     * @param stored never modified; a resourceVersion at the start of its metadata is replaced on
     *     output
     * @throws IllegalArgumentException if the JSON has no metadata
     */
    public JsonWithResourceVersion(byte[] stored, long revision) {
        this.stored = stored;
        this.open = indexAfterMetadata(stored);
        this.rest = startsWith(stored, REVISION, open) ? endOfRevision(stored, open) : open;
        this.inserted = inserted(revision, stored[rest] != '}');
    }

    /**
     * Checks that the JSON has a {@code metadata} object.
     *
     * @throws IllegalArgumentException if it has none
     */
    public static void requireMetadata(byte[] stored) {
        indexAfterMetadata(stored);
    }

    private static byte[] inserted(long revision, boolean more) {
        byte[] number = Long.toString(revision).getBytes(US_ASCII);
        byte[] inserted = new byte[REVISION.length + number.length + (more ? 2 : 1)];
        System.arraycopy(REVISION, 0, inserted, 0, REVISION.length);
        System.arraycopy(number, 0, inserted, REVISION.length, number.length);
        inserted[REVISION.length + number.length] = '"';
        if (more) {
            inserted[inserted.length - 1] = ',';
        }
        return inserted;
    }

    public int length() {
        return open + inserted.length + stored.length - rest;
    }

    public void writeTo(OutputStream out) throws IOException {
        out.write(stored, 0, open);
        out.write(inserted);
        out.write(stored, rest, stored.length - rest);
    }

    /** Returns the length without {@code apiVersion} and {@code kind}. */
    public int untypedLength() {
        return length() - open + UNTYPED_START.length;
    }

    /** Writes the JSON without {@code apiVersion} and {@code kind}, which precede the metadata. */
    public void writeUntypedTo(OutputStream out) throws IOException {
        out.write(UNTYPED_START);
        out.write(inserted);
        out.write(stored, rest, stored.length - rest);
    }

    /** Copies the JSON, including the resourceVersion, into {@code target} at an offset. */
    public void copyTo(byte[] target, int at) {
        System.arraycopy(stored, 0, target, at, open);
        System.arraycopy(inserted, 0, target, at + open, inserted.length);
        System.arraycopy(stored, rest, target, at + open + inserted.length, stored.length - rest);
    }

    public byte[] bytes() {
        byte[] bytes = new byte[length()];
        copyTo(bytes, 0);
        return bytes;
    }

    private static int indexAfterMetadata(byte[] json) {
        for (int at = 0; at + METADATA.length <= json.length; at++) {
            if (startsWith(json, METADATA, at)) {
                return at + METADATA.length;
            }
        }
        throw new IllegalArgumentException("the JSON of an object has no metadata");
    }

    private static int endOfRevision(byte[] json, int open) {
        int at = open + REVISION.length;
        while (json[at] != '"') {
            at++;
        }
        at++;
        return json[at] == ',' ? at + 1 : at;
    }

    static boolean startsWith(byte[] json, byte[] part, int at) {
        if (at + part.length > json.length) {
            return false;
        }
        for (int i = 0; i < part.length; i++) {
            if (json[at + i] != part[i]) {
                return false;
            }
        }
        return true;
    }
}
