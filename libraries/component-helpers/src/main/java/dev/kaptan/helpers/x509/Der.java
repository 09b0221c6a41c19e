package dev.kaptan.helpers.x509;

import static dev.kaptan.helpers.x509.MalformedX509Exception.require;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * An element in DER (X.690), with a cursor over the elements that it contains. Each read takes the
 * problem to report if the next element is missing, malformed or of another type.
 */
final class Der {
    static final int BOOLEAN = 0x01;
    static final int INTEGER = 0x02;
    static final int BITS = 0x03;
    static final int OCTETS = 0x04;
    static final int OID = 0x06;
    static final int SEQUENCE = 0x30;
    static final int SET = 0x31;

    /** Added to the number of a context-specific tag. */
    static final int PRIMITIVE = 0x80;

    static final int CONSTRUCTED = 0xa0;

    private static final int LONG_LENGTH = 0x80;
    private static final int LONG_TAG = 0x1f;

    private final byte[] bytes;
    private final int header;
    private final int end;
    private int position;

    /** Creates a cursor over a series of elements. */
    Der(byte[] bytes) {
        this(bytes, 0, 0, bytes.length);
    }

    private Der(byte[] bytes, int header, int content, int end) {
        this.bytes = bytes;
        this.header = header;
        this.position = content;
        this.end = end;
    }

    int tag() {
        return bytes[header] & 0xff;
    }

    boolean hasNext() {
        return position < end;
    }

    boolean nextIs(int tag) {
        return hasNext() && (bytes[position] & 0xff) == tag;
    }

    /** Returns the content that has not been read. */
    byte[] rest() {
        return Arrays.copyOfRange(bytes, position, end);
    }

    /** Returns the content that has not been read, with one character for each byte. */
    String latin1() {
        return new String(rest(), StandardCharsets.ISO_8859_1);
    }

    /** Returns the whole element, with its tag and length. */
    byte[] encoded() {
        return Arrays.copyOfRange(bytes, header, end);
    }

    Der next(int tag, String problem) {
        require(nextIs(tag), problem);
        return next(problem);
    }

    Der next(String problem) {
        require(end - position >= 2 && (bytes[position] & LONG_TAG) != LONG_TAG, problem);
        long length = bytes[position + 1] & 0xff;
        int content = position + 2;
        if (length >= LONG_LENGTH) {
            int digits = (int) length - LONG_LENGTH;
            require(digits >= 1 && digits <= 4 && digits <= end - content, problem);
            length = new BigInteger(1, bytes, content, digits).longValue();
            require(bytes[content] != 0 && length >= LONG_LENGTH, problem);
            content += digits;
        }
        require(length <= end - content, problem);
        var element = new Der(bytes, position, content, content + (int) length);
        position = element.end;
        return element;
    }

    /** Reads an optional BOOLEAN, whose default is false. */
    boolean flag(String problem) {
        if (!nextIs(BOOLEAN)) {
            return false;
        }
        byte[] value = next(problem).rest();
        require(value.length == 1 && (value[0] == 0 || value[0] == -1), problem);
        return value[0] != 0;
    }

    BigInteger integer(int tag, String problem) {
        byte[] value = next(tag, problem).rest();
        require(value.length > 0, problem);
        var number = new BigInteger(value);
        require(number.toByteArray().length == value.length, problem);
        return number;
    }

    /** Reads an integer of at most 64 bits. */
    long smallInteger(int tag, String problem) {
        BigInteger number = integer(tag, problem);
        require(number.bitLength() < Long.SIZE, problem);
        return number.longValue();
    }

    /** Reads an object identifier, and returns its encoding in hexadecimal. */
    String oid(String problem) {
        byte[] value = next(OID, problem).rest();
        require(value.length > 0 && value[value.length - 1] >= 0, problem);
        for (int i = 0; i < value.length; i++) {
            require(value[i] != Byte.MIN_VALUE || (i > 0 && value[i - 1] < 0), problem);
        }
        return HexFormat.of().formatHex(value);
    }

    /** Reads the identifier in an AlgorithmIdentifier, and leaves its parameters. */
    String algorithm() {
        String oid = oid("malformed OID");
        if (hasNext()) {
            new Der(rest()).next("malformed parameters");
        }
        return oid;
    }

    byte[] bits(String problem) {
        byte[] value = next(BITS, problem).rest();
        require(value.length > 0 && value[0] >= 0 && value[0] < Byte.SIZE, problem);
        int unused = value[0];
        require(
                unused == 0 || Integer.numberOfTrailingZeros(value[value.length - 1]) >= unused,
                problem);
        require(unused == 0 || value.length > 1, problem);
        return Arrays.copyOfRange(value, 1, value.length);
    }
}
