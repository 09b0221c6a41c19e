package dev.kaptan.runtime.builtin;

/** An argument of a system call. */
sealed interface Operand {

    /** Not negative, at most 32 bits. */
    record Immediate(int value) implements Operand {}

    /** The address of a label. */
    record LabelAddress(String label) implements Operand {}

    /** What was kept in a variable. */
    record VariableValue(SavedRegister variable) implements Operand {}

    /** Registers that system calls leave alone. */
    enum SavedRegister {
        A,
        B,
        C
    }

    static Operand value(int value) {
        return new Immediate(value);
    }

    static Operand address(String label) {
        return new LabelAddress(label);
    }

    static Operand kept(SavedRegister variable) {
        return new VariableValue(variable);
    }
}
