package dev.kaptan.junit;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/**
 * The constant pool of a class file (JVMS 4.4). The JDK's own parser needs Java 24, and the API
 * brings no library to the user's class path.
 */
final class ConstantPool {

    private static final int COUNT_OFFSET = 8;
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int METHOD = 10;
    private static final int NAME_AND_TYPE = 12;
    private static final byte INVOKEVIRTUAL = (byte) 0xb6;
    private static final byte INVOKESTATIC = (byte) 0xb8;

    private final ByteBuffer file;

    /** Where each entry starts, or 0 for an unused index. */
    private final int[] offsets;

    private final int end;

    private ConstantPool(byte[] bytes) throws IOException {
        file = ByteBuffer.wrap(bytes);
        offsets = new int[file.getChar(COUNT_OFFSET)];
        int at = COUNT_OFFSET + 2;
        for (int i = 1; i < offsets.length; i++) {
            offsets[i] = at;
            int tag = file.get(at);
            at +=
                    switch (tag) {
                        case UTF8 -> 3 + file.getChar(at + 1);
                        case CLASS, 8, 16, 19, 20 -> 3;
                        case 15 -> 4;
                        case 3, 4, 9, METHOD, 11, NAME_AND_TYPE, 17, 18 -> 5;
                        case LONG, DOUBLE -> 9;
                        default -> throw new IOException("unknown constant pool tag " + tag);
                    };
            if (tag == LONG || tag == DOUBLE) {
                i++;
            }
        }
        end = at;
    }

    /** Reads the file of a class, without loading the class. */
    static ConstantPool of(String className, ClassLoader loader) throws IOException {
        try (InputStream in = loader.getResourceAsStream(internal(className) + ".class")) {
            if (in == null) {
                throw new IOException(className + " has no class file");
            }
            return new ConstantPool(in.readAllBytes());
        }
    }

    boolean refersTo(Class<?> type) {
        for (int at : offsets) {
            if (hasTag(at, CLASS) && names(at, type.getName())) {
                return true;
            }
        }
        return false;
    }

    byte[] classFile() {
        return file.array().clone();
    }

    /** Sends the calls of a static method to that of another class. */
    ConstantPool redirectStatic(String owner, String method, String to) throws IOException {
        return redirect(classFile(), find(owner, method), to, "");
    }

    /**
     * Sends the one call of an instance method to a static method, which gets the instance first.
     */
    ConstantPool redirectVirtual(String owner, String method, String to) throws IOException {
        int index = find(owner, method);
        var bytes = classFile();
        var calls =
                IntStream.range(end, bytes.length - 2)
                        .filter(at -> bytes[at] == INVOKEVIRTUAL && file.getChar(at + 1) == index)
                        .toArray();
        if (calls.length != 1) { // a further match may be no instruction
            throw new IOException(method + " is not called exactly once");
        }
        bytes[calls[0]] = INVOKESTATIC;
        return redirect(bytes, index, to, "L" + internal(owner) + ";");
    }

    /** Returns the index of the one reference to a method. */
    private int find(String owner, String method) throws IOException {
        var found =
                IntStream.range(0, offsets.length)
                        .filter(i ->
                                hasTag(offsets[i], METHOD)
                                        && names(entry(offsets[i] + 1), owner)
                                        && text(entry(entry(offsets[i] + 3) + 1)).equals(method))
                        .toArray();
        if (found.length != 1) {
            throw new IOException(
                    found.length + " methods " + method + " of " + owner + " are in use");
        }
        return found[0];
    }

    /** Appends a class and a signature to the pool, and gives them to a reference to a method. */
    private ConstantPool redirect(byte[] bytes, int index, String to, String firstParameter)
            throws IOException {
        int next = offsets.length;
        int signature = entry(offsets[index] + 3);
        ByteBuffer.wrap(bytes)
                .putChar(COUNT_OFFSET, (char) (next + 4))
                .putChar(offsets[index] + 1, (char) (next + 1))
                .putChar(offsets[index] + 3, (char) (next + 3));
        var result = new ByteArrayOutputStream();
        var out = new DataOutputStream(result);
        out.write(bytes, 0, end);
        out.writeByte(UTF8);
        out.writeUTF(internal(to));
        out.writeByte(CLASS);
        out.writeShort(next);
        out.writeByte(UTF8);
        out.writeUTF("(" + firstParameter + text(entry(signature + 3)).substring(1));
        out.writeByte(NAME_AND_TYPE);
        out.writeShort(file.getChar(signature + 1));
        out.writeShort(next + 2);
        out.write(bytes, end, bytes.length - end);
        return new ConstantPool(result.toByteArray());
    }

    private boolean hasTag(int entry, int tag) {
        return entry > 0 && file.get(entry) == tag;
    }

    /** Returns the entry whose index is stored at an offset. */
    private int entry(int at) {
        return offsets[file.getChar(at)];
    }

    private boolean names(int classEntry, String className) {
        return text(entry(classEntry + 1)).equals(internal(className));
    }

    private String text(int entry) {
        return new String(file.array(), entry + 3, file.getChar(entry + 1), StandardCharsets.UTF_8);
    }

    private static String internal(String className) {
        return className.replace('.', '/');
    }
}
