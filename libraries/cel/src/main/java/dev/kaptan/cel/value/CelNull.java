package dev.kaptan.cel.value;

/** The CEL {@code null} value. */
public enum CelNull {
    NULL;

    @Override
    public String toString() {
        return "null";
    }
}
