package dev.kaptan.cel.program;

/**
 * An expression does not compile. The message says which step failed, as upstream does, and shows
 * each place.
 */
public final class CompileException extends Exception {

    static final String COMPILATION = "compilation failed: ";
    static final String INSTANTIATION = "program instantiation failed: ";

    CompileException(String message) {
        super(message, null, false, false);
    }
}
