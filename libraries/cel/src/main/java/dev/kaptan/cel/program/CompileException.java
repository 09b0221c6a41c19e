package dev.kaptan.cel.program;

/**
 * Thrown when an expression does not compile. As upstream, the message names the failed compilation
 * phase and the location of each error.
 */
public final class CompileException extends Exception {

    static final String COMPILATION = "compilation failed: ";
    static final String INSTANTIATION = "program instantiation failed: ";

    CompileException(String message) {
        super(message, null, false, false);
    }

    /** Returns the message without the name of the phase. */
    public String issues() {
        String message = String.valueOf(getMessage());
        return message.substring(message.indexOf(": ") + 2);
    }
}
