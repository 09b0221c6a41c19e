package dev.kaptan.cel.value;

import java.math.BigInteger;

/** An unsigned 64-bit integer, stored in the bits of a long. */
public record UInt(long bits) implements Comparable<UInt> {

    @Override
    public int compareTo(UInt other) {
        return Long.compareUnsigned(bits, other.bits);
    }

    /** Returns the nearest double. */
    public double toDouble() {
        return bits >= 0 ? bits : new BigInteger(toString()).doubleValue();
    }

    @Override
    public String toString() {
        return Long.toUnsignedString(bits);
    }
}
