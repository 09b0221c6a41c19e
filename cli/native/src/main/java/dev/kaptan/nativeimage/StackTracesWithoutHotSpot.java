package dev.kaptan.nativeimage;

import com.oracle.svm.core.annotate.Delete;
import com.oracle.svm.core.annotate.TargetClass;

/**
 * Removes two calls into HotSpot, which nothing makes in the executable. Serialization registers
 * every method of a class, and not every builder can link these.
 */
@TargetClass(StackTraceElement.class)
final class StackTracesWithoutHotSpot {

    private StackTracesWithoutHotSpot() {}

    @Delete
    static native void initStackTraceElements(StackTraceElement[] trace, Object frames, int depth);

    @Delete
    static native void initStackTraceElement(StackTraceElement element, Frame frame);

    @TargetClass(className = "java.lang.StackFrameInfo")
    static final class Frame {}
}
