package dev.kaptan.cel.value;

/** The language's {@code null}. */
public enum Null {
    NULL;

    @Override
    public String toString() {
        return "null";
    }
}
