package dev.kaptan.agent.csi;

import java.io.IOException;
import java.nio.file.Path;

/** Applies a Pod's {@code fsGroup} to the files of a volume. */
public interface VolumeOwnershipChanger {

    /** The Pod's {@code fsGroup}. */
    int group();

    /** Changes the ownership of all files, which can be slow on a volume with many files. */
    void apply(Path volume) throws IOException;
}
