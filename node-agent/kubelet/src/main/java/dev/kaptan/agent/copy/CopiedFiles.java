package dev.kaptan.agent.copy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.agent.tree.FileStat;
import dev.kaptan.linux.FileName;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The files that the copy of one directory may have, each with the version of its source. They are
 * packed into one array, because a volume can have millions.
 */
final class CopiedFiles {

    // The offsets in a record. A size of NONE means that the copy is missing or incomplete.
    private static final int INODE = 0;
    private static final int CHANGED = 8;
    private static final int SIZE = 16;
    private static final int PASS = 24;
    private static final int NAME_LENGTH = 25;
    private static final int NAME = 26;
    private static final long NONE = -1;

    /** Keeps the offsets within an int. */
    private static final int MAX_BYTES = 1 << 30;

    /** It is random, so that no container can lengthen a pause with names that collide. */
    private static final long MULTIPLIER = new SplittableRandom().nextLong() | 1;

    /** No record starts at 0, which marks a free slot. */
    private ByteBuffer records = ByteBuffer.allocate(1).position(1);

    /** The offsets of the records: a hash table with linear probing, at most half full. */
    private int[] slots = new int[2];

    private int count;

    /** Returns the heap that a name takes on average, with the unused part of the arrays. */
    static int bytesFor(FileName name) {
        return (NAME + name.bytes().length()) * 3 / 2 + 3 * Integer.BYTES;
    }

    boolean isEmpty() {
        return count == 0;
    }

    boolean isFull() {
        return records.position() > MAX_BYTES;
    }

    boolean has(FileName name) {
        return slots[slotOf(bytes(name))] != 0;
    }

    /** Returns whether this version has been copied, and if so, keeps it for that pass. */
    boolean keep(FileName name, FileStat source, byte pass) {
        int at = slots[slotOf(bytes(name))];
        if (at == 0
                || records.getLong(at + INODE) != source.key().inode()
                || records.getLong(at + CHANGED) != source.changed().to(TimeUnit.NANOSECONDS)
                || records.getLong(at + SIZE) != source.size()) {
            return false;
        }
        records.put(at + PASS, pass);
        return true;
    }

    /** Notes that a name is about to be written. It stays outdated until {@link #complete}. */
    void begin(FileName name) {
        var bytes = bytes(name);
        if (slots[slotOf(bytes)] == 0) {
            add(bytes);
        }
        records.putLong(slots[slotOf(bytes)] + SIZE, NONE);
    }

    /**
     * @param source as it was before the copy began
     */
    void complete(FileName name, FileStat source, byte pass) {
        int at = slots[slotOf(bytes(name))];
        records.putLong(at + INODE, source.key().inode())
                .putLong(at + CHANGED, source.changed().to(TimeUnit.NANOSECONDS))
                .putLong(at + SIZE, source.size())
                .put(at + PASS, pass);
    }

    /** Returns the names that a pass has neither kept nor completed. */
    Stream<FileName> missedBy(byte pass) {
        return Arrays.stream(slots)
                .filter(at -> at != 0 && records.get(at + PASS) != pass)
                .mapToObj(at -> new FileName(new String(nameAt(at), ISO_8859_1)));
    }

    private void add(byte[] name) {
        if (++count * 2 > slots.length) {
            var old = slots;
            slots = new int[old.length * 2];
            Arrays.stream(old).filter(at -> at != 0).forEach(at -> slots[slotOf(nameAt(at))] = at);
        }
        int at = records.position();
        int end = at + NAME + name.length;
        if (end > records.capacity()) {
            records = ByteBuffer.wrap(Arrays.copyOf(records.array(), end + end / 2));
        }
        records.put(at + NAME_LENGTH, (byte) name.length).put(at + NAME, name).position(end);
        slots[slotOf(name)] = at;
    }

    /** Returns the slot that has the name, or else the free one in which it belongs. */
    private int slotOf(byte[] name) {
        long hash = 0;
        for (byte each : name) {
            hash = (hash + each) * MULTIPLIER;
        }
        int slot = (int) (hash >>> (Long.numberOfLeadingZeros(slots.length) + 1));
        while (slots[slot] != 0 && !Arrays.equals(nameAt(slots[slot]), name)) {
            slot = (slot + 1) % slots.length;
        }
        return slot;
    }

    private byte[] nameAt(int at) {
        var name = new byte[Byte.toUnsignedInt(records.get(at + NAME_LENGTH))];
        records.get(at + NAME, name);
        return name;
    }

    private static byte[] bytes(FileName name) {
        return name.bytes().getBytes(ISO_8859_1);
    }
}
