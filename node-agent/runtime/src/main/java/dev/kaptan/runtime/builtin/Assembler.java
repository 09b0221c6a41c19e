package dev.kaptan.runtime.builtin;

import dev.kaptan.runtime.builtin.SystemCallArgument.SavedRegister;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;

/**
 * Emits machine code for programs that mostly make system calls. Instruction lengths do not depend
 * on label addresses, so a program is assembled in two passes: the first finds the labels.
 */
abstract class Assembler {

    private final ByteArrayOutputStream code = new ByteArrayOutputStream();
    private final Map<String, Integer> known;
    private final Map<String, Integer> seen = new HashMap<>();
    private final int base;

    /**
     * Creates an assembler for one pass.
     *
     * @param base the address of the first instruction
     * @param known the label addresses from the previous pass; missing labels resolve to {@code
     *     base}
     */
    Assembler(int base, Map<String, Integer> known) {
        this.base = base;
        this.known = known;
    }

    /** Emits a system call. The next instruction can save or test its result. */
    abstract Assembler call(SystemCall call, SystemCallArgument... arguments);

    abstract Assembler saveResult(SavedRegister in);

    abstract Assembler jump(String label);

    abstract Assembler jumpIfNegative(String label);

    abstract Assembler jumpIfZero(String label);

    abstract Assembler jumpIfByte(String at, int value, String label);

    /** Emits code that writes one byte at a label's address plus the offset held in a register. */
    abstract Assembler storeByte(String at, SavedRegister offset, int value);

    /** Emits code that writes a register's 8 bytes at a label's address. */
    abstract Assembler store(String at, SavedRegister savedRegister);

    abstract Assembler increment(SavedRegister savedRegister);

    /** Emits code that subtracts the second register from the first. */
    abstract Assembler subtract(SavedRegister from, SavedRegister amount);

    /** Emits code that loads the little-endian 16-bit number at a label into a register. */
    abstract Assembler loadShort(SavedRegister into, String at);

    /**
     * Emits code that copies a register to the system call result register, which conditional jumps
     * test.
     */
    abstract Assembler loadAsResult(SavedRegister savedRegister);

    /**
     * Emits code that counts the bytes from a label to the first byte with this value, which must
     * exist.
     */
    abstract Assembler countUntil(String at, int value, SavedRegister count);

    final Assembler label(String name) {
        seen.put(name, here());
        return this;
    }

    final Assembler data(byte... bytes) {
        code.writeBytes(bytes);
        return this;
    }

    /** Emits 8-byte numbers. */
    final Assembler data(long... values) {
        for (long value : values) {
            littleEndian(value, Long.BYTES);
        }
        return this;
    }

    /** Emits a label's address as 8 bytes. */
    final Assembler pointer(String label) {
        return data((long) address(label));
    }

    final void littleEndian(long value, int bytes) {
        for (int i = 0; i < bytes; i++) {
            code.write((int) (value >> 8 * i));
        }
    }

    final int here() {
        return base + code.size();
    }

    final int address(String label) {
        return known.getOrDefault(label, base);
    }

    final Map<String, Integer> labels() {
        return seen;
    }

    final byte[] code() {
        return code.toByteArray();
    }
}
