package dev.kaptan.agent.csi;

import java.io.IOException;
import java.nio.file.Path;

/** Gives the files of a volume to the group of its Pod. */
public interface VolumeOwnership {

    /** The Pod's {@code fsGroup}. */
    int group();

    /** May take long on a volume with many files. */
    void take(Path volume) throws IOException;
}
