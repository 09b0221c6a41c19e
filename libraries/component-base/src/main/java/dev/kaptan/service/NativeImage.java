package dev.kaptan.service;

/** Tells the native executable from the JVM (ADR 94). */
public final class NativeImage {

    /**
     * Whether this is the native executable. Its builder treats the value as a constant, and leaves
     * out the code that only the JVM runs.
     */
    public static final boolean ACTIVE =
            System.getProperty("org.graalvm.nativeimage.imagecode") != null;

    private NativeImage() {}
}
