package dev.kaptan.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * Makes the system calls that change an owner, a user or a group succeed without effect
 * (seccomp(2)). With a single ID they would fail, and most images could not even be unpacked.
 */
public final class SingleIdFilter {
    /**
     * The numbers of one architecture.
     *
     * @param ignored the families of {@code chown}, {@code setuid} and {@code setgid}
     */
    private record Architecture(int audit, int seccomp, List<Integer> ignored) {}

    private static final Architecture X86_64 =
            new Architecture(
                    0xC000003E, 317, List.of(92, 93, 94, 260, 105, 106, 113, 114, 116, 117, 119));
    private static final Architecture AARCH64 =
            new Architecture(0xC00000B7, 277, List.of(54, 55, 143, 144, 145, 146, 147, 149, 159));

    private static final int SET_MODE_FILTER = 1;
    private static final int ALL_THREADS = 1;
    private static final int INSTRUCTION_BYTES = 8;
    private static final int LOAD = 0x20;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int RETURN = 0x06;
    private static final int OFFSET_OF_CALL = 0;
    private static final int OFFSET_OF_ARCHITECTURE = 4;
    private static final int ALLOW = 0x7FFF0000;
    private static final int ERRNO_ZERO = 0x00050000;

    private SingleIdFilter() {}

    /** Applies the filter to this process and its later children. It needs CAP_SYS_ADMIN. */
    public static void install() throws IOException {
        var architecture = System.getProperty("os.arch").equals("aarch64") ? AARCH64 : X86_64;
        int calls = architecture.ignored().size();
        int length = calls + 5;
        var program =
                ByteBuffer.allocate(length * INSTRUCTION_BYTES).order(ByteOrder.nativeOrder());
        put(program, LOAD, 0, 0, OFFSET_OF_ARCHITECTURE);
        put(program, JUMP_IF_EQUAL, 0, calls + 1, architecture.audit());
        put(program, LOAD, 0, 0, OFFSET_OF_CALL);
        for (int i = 0; i < calls; i++) {
            put(program, JUMP_IF_EQUAL, calls - i, 0, architecture.ignored().get(i));
        }
        put(program, RETURN, 0, 0, ALLOW);
        put(program, RETURN, 0, 0, ERRNO_ZERO);
        var filter = new CFunction.CountedArray(length, program.array());
        long result =
                CFunction.SYSCALL.call(
                        architecture.seccomp(), SET_MODE_FILTER, ALL_THREADS, filter);
        if (result != 0) {
            throw new IOException("the kernel refuses a seccomp filter: errno " + -result);
        }
    }

    private static void put(ByteBuffer program, int code, int ifTrue, int ifFalse, int operand) {
        program.putShort((short) code).put((byte) ifTrue).put((byte) ifFalse).putInt(operand);
    }
}
