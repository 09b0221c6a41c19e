package dev.kaptan.runtime.builtin;

import dev.kaptan.runtime.builtin.Operand.SavedRegister;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes machine code for programs that mostly make system calls. Every instruction has the same
 * length whatever its labels are, so that a program is written twice: the first time to learn where
 * its labels are.
 */
abstract class Assembler {

    private final ByteArrayOutputStream code = new ByteArrayOutputStream();
    private final Map<String, Integer> known;
    private final Map<String, Integer> seen = new HashMap<>();
    private final int base;

    /**
     * @param base address of the first instruction
     * @param known addresses of labels; those that are missing count as the base
     */
    Assembler(int base, Map<String, Integer> known) {
        this.base = base;
        this.known = known;
    }

    /** Calls the kernel; the result can be kept or tested by the next instruction. */
    abstract Assembler call(SystemCall call, Operand... arguments);

    abstract Assembler keepResult(SavedRegister in);

    abstract Assembler jump(String label);

    abstract Assembler jumpIfNegative(String label);

    abstract Assembler jumpIfZero(String label);

    abstract Assembler jumpIfByte(String at, int value, String label);

    /** Writes one byte at a label plus a variable. */
    abstract Assembler storeByte(String at, SavedRegister offset, int value);

    /** Writes a variable as 8 bytes at a label. */
    abstract Assembler store(String at, SavedRegister variable);

    abstract Assembler increment(SavedRegister variable);

    /** Takes the second from the first. */
    abstract Assembler subtract(SavedRegister from, SavedRegister amount);

    /** Reads a number of two bytes, the lower one first. */
    abstract Assembler loadShort(SavedRegister into, String at);

    /** Makes a variable the result that the next instruction tests. */
    abstract Assembler recall(SavedRegister variable);

    /** Counts the bytes from a label to the first of this value, which must be there. */
    abstract Assembler countUntil(String at, int value, SavedRegister count);

    final Assembler label(String name) {
        seen.put(name, here());
        return this;
    }

    final Assembler data(byte... bytes) {
        code.writeBytes(bytes);
        return this;
    }

    /** Numbers of 8 bytes. */
    final Assembler data(long... values) {
        for (long value : values) {
            littleEndian(value, Long.BYTES);
        }
        return this;
    }

    /** A label's address as 8 bytes. */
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
