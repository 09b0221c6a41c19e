package dev.kaptan.helpers.x509;

import static dev.kaptan.helpers.x509.MalformedX509Exception.require;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** The name of an issuer or a subject (RFC 5280, 4.1.2.4), which may be empty. */
final class DistinguishedName {
    private static final int UTF8 = 0x0c;
    private static final int NUMERIC = 0x12;
    private static final int PRINTABLE = 0x13;
    private static final int T61 = 0x14;
    private static final int IA5 = 0x16;
    private static final int BMP = 0x1e;

    private DistinguishedName() {}

    /**
     * @param otherTypes whether a value need not be text, as in a request
     */
    static void check(Der name, boolean otherTypes) {
        String problem = "invalid RDNSequence";
        while (name.hasNext()) {
            Der part = name.next(Der.SET, problem);
            while (part.hasNext()) {
                Der attribute = part.next(Der.SEQUENCE, problem + ": invalid attribute");
                attribute.oid(problem + ": invalid attribute type");
                String invalid = problem + ": invalid attribute value";
                require(isValid(attribute.next(invalid), otherTypes), invalid);
            }
        }
    }

    private static boolean isValid(Der value, boolean otherTypes) {
        return switch (value.tag()) {
            case T61 -> true;
            case PRINTABLE -> value.latin1().matches("[a-zA-Z0-9'-/ :=?&]*");
            case NUMERIC -> value.latin1().matches("[0-9 ]*");
            case IA5 -> value.latin1().matches("\\p{ASCII}*");
            case BMP ->
                    new String(value.rest(), StandardCharsets.UTF_16BE)
                            .matches("[\\x{0}-\\x{fdcf}\\x{fdf0}-\\x{fffc}]*");
            case UTF8 -> isUtf8(value.rest());
            default -> otherTypes;
        };
    }

    private static boolean isUtf8(byte[] text) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text));
            return true;
        } catch (CharacterCodingException malformed) {
            return false;
        }
    }
}
