package dev.kaptan.runtime;

import java.io.IOException;
import java.io.InputStream;

/** Takes the layers of an image, one after the other. */
@FunctionalInterface
public interface LayerReader {

    /**
     * @param layer a tar archive that is not compressed; need not be read to its end
     */
    void read(InputStream layer) throws IOException;
}
