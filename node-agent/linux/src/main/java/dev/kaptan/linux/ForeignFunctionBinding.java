package dev.kaptan.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Calls the C library through the Foreign Function API (JEP 454). */
final class ForeignFunctionBinding implements CBinding {

    /** The index of the first variadic argument of {@code open} and {@code ioctl}. */
    private static final int FIRST_VARIADIC = 2;

    private final Map<CFunction, MethodHandle> handles = new ConcurrentHashMap<>();

    @Override
    public Call newCall() {
        return new ForeignCall();
    }

    private static MethodHandle link(CFunction function) {
        var linker = Linker.nativeLinker();
        boolean variadic = function == CFunction.OPEN || function == CFunction.IOCTL;
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(function.symbol()),
                FunctionDescriptor.of(
                        JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                Linker.Option.captureCallState("errno"),
                Linker.Option.firstVariadicArg(variadic ? FIRST_VARIADIC : CFunction.ARGUMENTS));
    }

    private final class ForeignCall implements Call {

        private final Arena arena = Arena.ofConfined();
        private final MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());

        @Override
        public long copy(byte[] bytes) {
            return arena.allocate(bytes.length, Long.BYTES)
                    .copyFrom(MemorySegment.ofArray(bytes))
                    .address();
        }

        @Override
        public void copyBack(long address, byte[] bytes) {
            var memory = MemorySegment.ofAddress(address).reinterpret(bytes.length);
            MemorySegment.copy(memory, JAVA_BYTE, 0, bytes, 0, bytes.length);
        }

        @Override
        public long invoke(CFunction function, long[] arguments) {
            var handle = handles.computeIfAbsent(function, ForeignFunctionBinding::link);
            try {
                return (long)
                        handle.invokeExact(
                                state,
                                arguments[0],
                                arguments[1],
                                arguments[2],
                                arguments[3],
                                arguments[4]);
            } catch (Throwable e) {
                throw new IllegalStateException("cannot call " + function.symbol(), e);
            }
        }

        @Override
        public int errno() {
            return state.get(JAVA_INT, 0);
        }

        @Override
        public void close() {
            arena.close();
        }
    }
}
