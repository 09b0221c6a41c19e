package dev.kaptan.runtime;

import java.io.IOException;
import java.io.InputStream;

/** Consumes the layers of an image in order. */
@FunctionalInterface
public interface LayerReader {

    /** Reads one layer, which is an uncompressed tar archive. It need not be read to the end. */
    void read(InputStream layer) throws IOException;
}
