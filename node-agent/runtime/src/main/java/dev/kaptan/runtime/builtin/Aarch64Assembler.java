package dev.kaptan.runtime.builtin;

import dev.kaptan.runtime.builtin.SystemCallArgument.SavedRegister;

import java.util.Map;

/** The assembler for AArch64 (Arm Architecture Reference Manual, C6.2). */
final class Aarch64Assembler extends Assembler {

    /** The scratch register for addresses (x9). */
    private static final int ADDRESS = 9;

    private static final int BYTE = 10;

    Aarch64Assembler(int base, Map<String, Integer> known) {
        super(base, known);
    }

    /** Returns the number of the register (x19 to x21) that holds a variable. */
    private static int register(SavedRegister savedRegister) {
        return 19 + savedRegister.ordinal();
    }

    @Override
    Assembler call(SystemCall call, SystemCallArgument... arguments) {
        for (int i = 0; i < arguments.length; i++) {
            load(i, arguments[i]);
        }
        return loadImmediate(8, call.aarch64).instruction(0xd4000001);
    }

    private void load(int register, SystemCallArgument operand) {
        switch (operand) {
            case SystemCallArgument.Immediate(int value) -> loadImmediate(register, value);
            case SystemCallArgument.LabelAddress(String label) ->
                    loadImmediate(register, address(label));
            case SystemCallArgument.VariableValue(SavedRegister savedRegister) ->
                    move(register, register(savedRegister));
        }
    }

    /** Emits {@code movz} and {@code movk}, which load 16 bits each. */
    private Aarch64Assembler loadImmediate(int register, int value) {
        return instruction(0xd2800000 | (value & 0xffff) << 5 | register)
                .instruction(0xf2a00000 | (value >>> 16) << 5 | register);
    }

    /** Emits {@code orr to, xzr, from}. */
    private Assembler move(int to, int from) {
        return instruction(0xaa0003e0 | from << 16 | to);
    }

    @Override
    Assembler saveResult(SavedRegister in) {
        return move(register(in), 0);
    }

    @Override
    Assembler jump(String label) {
        return instruction(0x14000000 | distance(label) & 0x3ffffff);
    }

    /** Emits {@code tbnz x0, #63}. */
    @Override
    Assembler jumpIfNegative(String label) {
        return instruction(0xb7f80000 | (distance(label) & 0x3fff) << 5);
    }

    /** Emits {@code cbz x0}. */
    @Override
    Assembler jumpIfZero(String label) {
        return instruction(0xb4000000 | (distance(label) & 0x7ffff) << 5);
    }

    /** Emits {@code ldrb}, {@code cmp} and {@code b.eq}. */
    @Override
    Assembler jumpIfByte(String at, int value, String label) {
        loadImmediate(ADDRESS, address(at))
                .instruction(0x39400000 | ADDRESS << 5 | BYTE)
                .compare(value);
        return instruction(0x54000000 | (distance(label) & 0x7ffff) << 5);
    }

    private Aarch64Assembler compare(int value) {
        return instruction(0x7100001f | value << 10 | BYTE << 5);
    }

    /** Emits {@code strb w10, [x9, offset]}. */
    @Override
    Assembler storeByte(String at, SavedRegister offset, int value) {
        return loadImmediate(ADDRESS, address(at))
                .loadImmediate(BYTE, value)
                .instruction(0x38206800 | register(offset) << 16 | ADDRESS << 5 | BYTE);
    }

    /** Emits {@code str register, [x9]}. */
    @Override
    Assembler store(String at, SavedRegister savedRegister) {
        return loadImmediate(ADDRESS, address(at))
                .instruction(0xf9000000 | ADDRESS << 5 | register(savedRegister));
    }

    /** Emits {@code add register, register, #1}. */
    @Override
    Assembler increment(SavedRegister savedRegister) {
        return instruction(0x91000400 | register(savedRegister) << 5 | register(savedRegister));
    }

    /** Emits {@code sub from, from, amount}. */
    @Override
    Assembler subtract(SavedRegister from, SavedRegister amount) {
        int register = register(from);
        return instruction(0xcb000000 | register(amount) << 16 | register << 5 | register);
    }

    /** Emits {@code ldrh into, [x9]}. */
    @Override
    Assembler loadShort(SavedRegister into, String at) {
        return loadImmediate(ADDRESS, address(at))
                .instruction(0x79400000 | ADDRESS << 5 | register(into));
    }

    @Override
    Assembler loadAsResult(SavedRegister savedRegister) {
        return move(0, register(savedRegister));
    }

    /** Emits a loop of {@code ldrb}, {@code cmp}, {@code b.eq}, {@code add} and {@code b}. */
    @Override
    Assembler countUntil(String at, int value, SavedRegister count) {
        loadImmediate(register(count), 0)
                .loadImmediate(ADDRESS, address(at))
                .instruction(0x38606800 | register(count) << 16 | ADDRESS << 5 | BYTE)
                .compare(value)
                .instruction(0x54000000 | 3 << 5)
                .increment(count);
        return instruction(0x14000000 | -4 & 0x3ffffff);
    }

    private Aarch64Assembler instruction(int encoded) {
        littleEndian(encoded, Integer.BYTES);
        return this;
    }

    /** Returns the distance to a label, in instructions. */
    private int distance(String label) {
        return (address(label) - here()) / Integer.BYTES;
    }
}
