package dev.kaptan.junit;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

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
                        case 3, 4, 9, METHOD, 11, 12, 17, 18 -> 5;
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
            if (hasTag(at, CLASS) && names(at, type)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the class file, with the calls of a static method going to another class's. */
    byte[] redirect(Class<?> from, String method, Class<?> to) throws IOException {
        var bytes = ByteBuffer.wrap(file.array().clone());
        for (int at : offsets) {
            if (hasTag(at, METHOD)
                    && names(entry(at + 1), from)
                    && text(entry(entry(at + 3) + 1)).equals(method)) {
                bytes.putChar(at + 1, (char) (offsets.length + 1));
            }
        }
        bytes.putChar(COUNT_OFFSET, (char) (offsets.length + 2));
        var result = new ByteArrayOutputStream();
        var out = new DataOutputStream(result);
        out.write(bytes.array(), 0, end);
        out.writeByte(UTF8);
        out.writeUTF(internal(to.getName()));
        out.writeByte(CLASS);
        out.writeShort(offsets.length);
        out.write(bytes.array(), end, bytes.limit() - end);
        return result.toByteArray();
    }

    private boolean hasTag(int entry, int tag) {
        return entry > 0 && file.get(entry) == tag;
    }

    /** Returns the entry whose index is stored at an offset. */
    private int entry(int at) {
        return offsets[file.getChar(at)];
    }

    private boolean names(int classEntry, Class<?> type) {
        return text(entry(classEntry + 1)).equals(internal(type.getName()));
    }

    private String text(int entry) {
        return new String(file.array(), entry + 3, file.getChar(entry + 1), StandardCharsets.UTF_8);
    }

    private static String internal(String className) {
        return className.replace('.', '/');
    }
}
