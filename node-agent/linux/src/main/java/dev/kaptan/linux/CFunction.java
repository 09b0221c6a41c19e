package dev.kaptan.linux;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** The functions of the C library that Kaptan calls. Each has a page in sections 2 or 3 of man. */
public enum CFunction {
    CLOSE,
    EXECV,
    FALLOCATE,
    FCHMOD,
    FCHOWNAT,
    FGETXATTR,
    FLISTXATTR,
    FSETXATTR,
    FTRUNCATE,
    FUTIMENS,
    GETRLIMIT,
    IOCTL,
    KILL,
    LINKAT,
    LSEEK,
    MKDIRAT,
    NICE,
    OPEN,
    OPENAT,
    READLINKAT,
    RECV,
    RENAMEAT,
    SEND,
    SENDFILE,
    SETENV,
    SETNS,
    SETRLIMIT,
    SETSID,
    SIGNAL,
    SOCKET,
    STATVFS,
    STATX,
    SYMLINKAT,
    SYNCFS,
    SYSCALL,
    UMASK,
    UNLINKAT;

    /** The number of arguments that a binding passes. A function ignores those beyond its own. */
    public static final int ARGUMENTS = 5;

    /** A structure of a count and a pointer to that many elements, such as {@code sock_fprog}. */
    @SuppressWarnings("ArrayRecordComponent")
    public record CountedArray(int count, byte[] elements) {}

    private static volatile CBinding binding = new ForeignFunctionBinding();

    /** Replaces the JDK's Foreign Function API, which not every native image builder supports. */
    public static void bindAllWith(CBinding replacement) {
        binding = replacement;
    }

    /** Returns the name in the C library. */
    public String symbol() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Calls the function.
     *
     * @param arguments each an {@code Integer} or {@code Long}; a {@code byte[]}, which the
     *     function may change; a {@code String}, passed in UTF-8; a {@code String[]}, passed with a
     *     null pointer at its end; or a {@link CountedArray}
     * @return the result, or the negated {@code errno} if the result is -1
     */
    public long call(Object... arguments) {
        try (var call = binding.newCall()) {
            var values = new long[ARGUMENTS];
            for (int i = 0; i < arguments.length; i++) {
                values[i] = pass(call, arguments[i]);
            }
            long register = call.invoke(this, values);
            long result = returnsLong() ? register : (int) register;
            for (int i = 0; i < arguments.length; i++) {
                if (arguments[i] instanceof byte[] buffer) {
                    call.copyBack(values[i], buffer);
                }
            }
            return result == -1 ? -call.errno() : result;
        }
    }

    /** The upper half of the register is undefined after a function that returns an int. */
    private boolean returnsLong() {
        return this == LSEEK || this == RECV || this == SEND;
    }

    private static long pass(CBinding.Call call, Object argument) {
        return switch (argument) {
            case Number number -> number.longValue();
            case byte[] buffer -> call.copy(buffer);
            case String text -> call.copy((text + '\0').getBytes(StandardCharsets.UTF_8));
            case String[] texts -> {
                var pointers =
                        ByteBuffer.allocate((texts.length + 1) * Long.BYTES)
                                .order(ByteOrder.nativeOrder());
                for (var text : texts) {
                    pointers.putLong(pass(call, text));
                }
                yield call.copy(pointers.array());
            }
            case CountedArray array ->
                    call.copy(
                            ByteBuffer.allocate(2 * Long.BYTES)
                                    .order(ByteOrder.nativeOrder())
                                    .putLong(array.count())
                                    .putLong(call.copy(array.elements()))
                                    .array());
            default -> throw new IllegalArgumentException("cannot pass " + argument.getClass());
        };
    }
}
