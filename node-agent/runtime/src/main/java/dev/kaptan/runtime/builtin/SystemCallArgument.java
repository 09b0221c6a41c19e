package dev.kaptan.runtime.builtin;

/** An argument of a system call. */
sealed interface SystemCallArgument {

    /** A non-negative constant of at most 32 bits. */
    record Immediate(int value) implements SystemCallArgument {}

    /** The address of a label. */
    record LabelAddress(String label) implements SystemCallArgument {}

    /** The value held in a {@link SavedRegister}. */
    record VariableValue(SavedRegister savedRegister) implements SystemCallArgument {}

    /** The registers that system calls preserve, used as variables. */
    enum SavedRegister {
        A,
        B,
        C
    }

    static SystemCallArgument value(int value) {
        return new Immediate(value);
    }

    static SystemCallArgument address(String label) {
        return new LabelAddress(label);
    }

    static SystemCallArgument variable(SavedRegister savedRegister) {
        return new VariableValue(savedRegister);
    }
}
