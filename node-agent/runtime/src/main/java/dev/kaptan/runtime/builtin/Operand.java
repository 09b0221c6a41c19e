package dev.kaptan.runtime.builtin;

/** An argument of a system call. */
sealed interface Operand {

    /** A non-negative constant of at most 32 bits. */
    record Immediate(int value) implements Operand {}

    /** The address of a label. */
    record LabelAddress(String label) implements Operand {}

    /** The value saved in a variable. */
    record VariableValue(SavedRegister savedRegister) implements Operand {}

    /** The registers that system calls preserve, used as variables. */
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

    static Operand variable(SavedRegister savedRegister) {
        return new VariableValue(savedRegister);
    }
}
