package dev.kaptan.runtime.builtin;

/** An argument of a system call. */
sealed interface Operand {

    /** Not negative, at most 32 bits. */
    record Value(int value) implements Operand {}

    /** The address of a label. */
    record Address(String label) implements Operand {}

    /** What was kept in a variable. */
    record Kept(Variable variable) implements Operand {}

    /** Registers that system calls leave alone. */
    enum Variable {
        A,
        B,
        C
    }

    static Operand value(int value) {
        return new Value(value);
    }

    static Operand address(String label) {
        return new Address(label);
    }

    static Operand kept(Variable variable) {
        return new Kept(variable);
    }
}
