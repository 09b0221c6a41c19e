package dev.kaptan.linux;

/**
 * Calls the C library of a 64-bit system, where integers and pointers are passed in the same way.
 */
public interface CBinding {

    /** One call. Closing it frees the memory of its arguments. */
    interface Call extends AutoCloseable {

        /** Copies bytes to native memory, and returns their address. */
        long copy(byte[] bytes);

        /** Fills an array from an address that {@link #copy} returned for it. */
        void copyBack(long address, byte[] bytes);

        /**
         * Calls a function, and returns the whole result register.
         *
         * @param arguments {@link CFunction#ARGUMENTS} integers or addresses
         */
        long invoke(CFunction function, long[] arguments);

        /** Returns the value of {@code errno} right after {@link #invoke}. */
        int errno();

        @Override
        void close();
    }

    Call newCall();
}
