package dev.kaptan.runtime.builtin;

import dev.kaptan.runtime.builtin.SystemCallArgument.SavedRegister;

import java.util.Map;

/**
 * The assembler for x86-64 (Intel 64 and IA-32 Architectures Software Developer's Manual, volume
 * 2).
 */
final class X8664Assembler extends Assembler {

    private static final int RAX = 0;

    /** rdi, rsi, rdx, r10, r8, r9: the system call argument registers, in order. */
    private static final int[] ARGUMENTS = {7, 6, 2, 10, 8, 9};

    X8664Assembler(int base, Map<String, Integer> known) {
        super(base, known);
    }

    /** Maps variables to rbx, r13 and r14, which need no extra encoding bytes as base registers. */
    private static int register(SavedRegister savedRegister) {
        return switch (savedRegister) {
            case A -> 3;
            case B -> 13;
            case C -> 14;
        };
    }

    @Override
    Assembler call(SystemCall call, SystemCallArgument... arguments) {
        for (int i = 0; i < arguments.length; i++) {
            load(ARGUMENTS[i], arguments[i]);
        }
        loadImmediate(RAX, call.x8664);
        return bytes(0x0f, 0x05);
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

    /** Emits {@code mov r32, imm32}, which clears the upper half. */
    private void loadImmediate(int register, int value) {
        bytes(0x40 | register >> 3, 0xb8 | register & 7).littleEndian(value, 4);
    }

    /** Emits {@code mov r64, r64}. */
    private Assembler move(int to, int from) {
        return bytes(0x48 | from >> 3 << 2 | to >> 3, 0x89, 0xc0 | (from & 7) << 3 | to & 7);
    }

    @Override
    Assembler saveResult(SavedRegister in) {
        return move(register(in), RAX);
    }

    @Override
    Assembler jump(String label) {
        return bytes(0xe9).relative(label);
    }

    @Override
    Assembler jumpIfNegative(String label) {
        return bytes(0x48, 0x85, 0xc0, 0x0f, 0x88).relative(label);
    }

    @Override
    Assembler jumpIfZero(String label) {
        return bytes(0x48, 0x85, 0xc0, 0x0f, 0x84).relative(label);
    }

    /** Emits {@code cmp byte [address], imm8} and {@code je}. */
    @Override
    Assembler jumpIfByte(String at, int value, String label) {
        bytes(0x80, 0x3c, 0x25).littleEndian(address(at), 4);
        return bytes(value, 0x0f, 0x84).relative(label);
    }

    /** Emits {@code mov byte [register + address], imm8}. */
    @Override
    Assembler storeByte(String at, SavedRegister offset, int value) {
        int register = register(offset);
        bytes(0x40 | register >> 3, 0xc6, 0x80 | register & 7).littleEndian(address(at), 4);
        return bytes(value);
    }

    /** Emits {@code mov [address], r64}. */
    @Override
    Assembler store(String at, SavedRegister savedRegister) {
        int register = register(savedRegister);
        bytes(0x48 | register >> 3 << 2, 0x89, 0x04 | (register & 7) << 3, 0x25)
                .littleEndian(address(at), 4);
        return this;
    }

    @Override
    Assembler increment(SavedRegister savedRegister) {
        int register = register(savedRegister);
        return bytes(0x48 | register >> 3, 0xff, 0xc0 | register & 7);
    }

    /** Emits {@code sub r64, r64}. */
    @Override
    Assembler subtract(SavedRegister from, SavedRegister amount) {
        int to = register(from);
        int by = register(amount);
        return bytes(0x48 | by >> 3 << 2 | to >> 3, 0x29, 0xc0 | (by & 7) << 3 | to & 7);
    }

    /** Emits {@code movzx r32, word [address]}. */
    @Override
    Assembler loadShort(SavedRegister into, String at) {
        int register = register(into);
        bytes(0x40 | register >> 3 << 2, 0x0f, 0xb7, 0x04 | (register & 7) << 3, 0x25)
                .littleEndian(address(at), 4);
        return this;
    }

    @Override
    Assembler loadAsResult(SavedRegister savedRegister) {
        return move(RAX, register(savedRegister));
    }

    /**
     * Emits a loop of {@code cmp byte [register + address], imm8}, {@code je}, {@code inc} and
     * {@code jmp}.
     */
    @Override
    Assembler countUntil(String at, int value, SavedRegister count) {
        int register = register(count);
        loadImmediate(register, 0);
        bytes(0x40 | register >> 3, 0x80, 0xb8 | register & 7).littleEndian(address(at), 4);
        bytes(value, 0x74, 5).increment(count);
        return bytes(0xeb, -15);
    }

    private X8664Assembler bytes(int... values) {
        for (int value : values) {
            littleEndian(value, 1);
        }
        return this;
    }

    /** Emits the 32-bit offset to a label that ends a jump instruction. */
    private Assembler relative(String label) {
        littleEndian(address(label) - (here() + 4L), 4);
        return this;
    }
}
