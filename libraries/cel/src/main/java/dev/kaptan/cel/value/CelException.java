package dev.kaptan.cel.value;

/**
 * A CEL evaluation error, such as a missing key or a division by zero. {@code &&} and {@code ||}
 * ignore it if the other operand decides the result. It has no stack trace, because user input
 * causes it.
 */
public final class CelException extends RuntimeException {

    public CelException(String message) {
        super(message, null, false, false);
    }

    public static CelException noSuchOverload() {
        return new CelException("no such overload");
    }

    public static CelException noSuchKey(Object key) {
        return new CelException("no such key: " + ValueFormatter.of(key));
    }

    public static CelException conversion(String from, String to) {
        return new CelException("type conversion error from '" + from + "' to '" + to + "'");
    }

    public static CelException integerOverflow() {
        return new CelException("integer overflow");
    }

    public static CelException unsignedOverflow() {
        return new CelException("unsigned integer overflow");
    }
}
