package dev.kaptan.nativeimage;

import dev.kaptan.linux.CBinding;
import dev.kaptan.linux.CFunction;

import org.graalvm.nativeimage.Platform;
import org.graalvm.nativeimage.UnmanagedMemory;
import org.graalvm.nativeimage.c.function.CFunctionPointer;
import org.graalvm.nativeimage.c.function.InvokeCFunctionPointer;
import org.graalvm.nativeimage.c.type.CCharPointer;
import org.graalvm.nativeimage.c.type.CIntPointer;
import org.graalvm.nativeimage.c.type.CTypeConversion;
import org.graalvm.word.PointerBase;
import org.graalvm.word.WordFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls the C library through function pointers. The variadic functions, {@code open} and {@code
 * ioctl}, are called only on Linux, which passes their integers like any others.
 */
final class FunctionPointerBinding implements CBinding {

    /** {@code RTLD_DEFAULT}: every library that the executable has loaded. */
    private static final long ALL_LIBRARIES = Platform.includedIn(Platform.DARWIN.class) ? -2 : 0;

    private static final String ERRNO =
            Platform.includedIn(Platform.DARWIN.class) ? "__error" : "__errno_location";

    private static final Map<String, Long> ADDRESSES = new ConcurrentHashMap<>();

    private interface Function extends CFunctionPointer {
        @InvokeCFunctionPointer
        long invoke(long first, long second, long third, long fourth, long fifth);
    }

    @org.graalvm.nativeimage.c.function.CFunction
    private static native Function dlsym(PointerBase library, CCharPointer name);

    @org.graalvm.nativeimage.c.function.CFunction
    private static native CCharPointer getenv(CCharPointer name);

    /** Returns an environment variable, or an empty string, without the JDK's copy of them. */
    static String variable(String name) {
        try (var text = CTypeConversion.toCString(name)) {
            var value = getenv(text.get());
            return value.isNull() ? "" : CTypeConversion.toJavaString(value);
        }
    }

    private static Function find(String symbol) {
        long address = ADDRESSES.computeIfAbsent(symbol, FunctionPointerBinding::lookUp);
        return WordFactory.pointer(address);
    }

    private static long lookUp(String symbol) {
        try (var name = CTypeConversion.toCString(symbol)) {
            var function = dlsym(WordFactory.pointer(ALL_LIBRARIES), name.get());
            if (function.isNull()) {
                throw new IllegalStateException("the C library has no function " + symbol);
            }
            return function.rawValue();
        }
    }

    @Override
    public Call newCall() {
        return new PointerCall();
    }

    private static final class PointerCall implements Call {

        private final List<Long> allocations = new ArrayList<>();
        private int errno;

        @Override
        public long copy(byte[] bytes) {
            CCharPointer memory = UnmanagedMemory.malloc(Math.max(1, bytes.length));
            allocations.add(memory.rawValue());
            CTypeConversion.asByteBuffer(memory, bytes.length).put(bytes);
            return memory.rawValue();
        }

        @Override
        public void copyBack(long address, byte[] bytes) {
            CTypeConversion.asByteBuffer(WordFactory.pointer(address), bytes.length).get(bytes);
        }

        @Override
        public long invoke(CFunction function, long[] arguments) {
            var target = find(function.symbol());
            var errnoLocation = find(ERRNO);
            // Nothing below blocks in Java, so a virtual thread keeps its carrier and its errno.
            CIntPointer error = WordFactory.pointer(errnoLocation.invoke(0, 0, 0, 0, 0));
            long result =
                    target.invoke(
                            arguments[0], arguments[1], arguments[2], arguments[3], arguments[4]);
            errno = error.read();
            return result;
        }

        @Override
        public int errno() {
            return errno;
        }

        @Override
        public void close() {
            for (long address : allocations) {
                UnmanagedMemory.free(WordFactory.pointer(address));
            }
        }
    }
}
