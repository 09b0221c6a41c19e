package dev.kaptan.testing;

/** Scales the random cases of a {@link Seeded} test to its tier. */
public final class Seeds {

    private Seeds() {}

    /** Returns all in the nightly tier and with {@code -Dkaptan.all-seeds}, or else a tenth. */
    public static int count(int all) {
        return Boolean.getBoolean("kaptan.all-seeds") ? all : Math.ceilDiv(all, 10);
    }
}
