package dev.kaptan.nativeimage;

import com.oracle.svm.core.annotate.Alias;
import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;

import org.graalvm.word.UnsignedWord;

/**
 * Keeps the memory of the eden space across collections. GraalVM 25's proportionate policy lacks
 * the statistics by which the others do so. It unmaps all of it, and every new page then faults.
 * {@link SerialIdleCollection} returns it when the process is idle.
 */
@TargetClass(className = "com.oracle.svm.core.genscavenge.AbstractCollectionPolicy")
final class FreeChunkRetention {

    @SuppressWarnings("NullAway.Init") // the target's own field
    @Alias
    private UnsignedWord edenSize;

    private FreeChunkRetention() {}

    @Substitute
    UnsignedWord getMaximumFreeAlignedChunksSize() {
        return edenSize;
    }
}
