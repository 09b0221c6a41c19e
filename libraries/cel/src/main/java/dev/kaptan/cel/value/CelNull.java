package dev.kaptan.cel.value;

/** The language's {@code null}. */
public enum CelNull {
    NULL;

    @Override
    public String toString() {
        return "null";
    }
}
