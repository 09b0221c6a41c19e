package dev.kaptan.junit.internal;

/** Something that is in effect until it is closed. */
public interface Registration extends AutoCloseable {

    @Override
    void close();
}
