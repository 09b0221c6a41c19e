package dev.kaptan.helpers.x509;

import static dev.kaptan.helpers.x509.MalformedX509Exception.require;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.Locale;

/** What upstream's validation reads from a certificate (RFC 5280, 4.1). */
public record ParsedCertificate(
        SubjectKey key,
        Instant notBefore,
        Instant notAfter,
        boolean isAuthority,
        AlternativeNames names) {

    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;

    private static final int VERSION_3 = 2;

    private static final DateTimeFormatter UTC_FORMAT =
            strict(
                    new DateTimeFormatterBuilder()
                            .appendValueReduced(ChronoField.YEAR, 2, 2, 1950)
                            .appendPattern("MMddHHmm[ss]XX"));
    private static final DateTimeFormatter GENERALIZED_FORMAT =
            strict(
                    new DateTimeFormatterBuilder()
                            .appendValue(ChronoField.YEAR, 4)
                            .appendPattern("MMddHHmmssXX"));

    /**
     * Parses one certificate in DER, without verifying its signature.
     *
     * @throws MalformedX509Exception if Go would reject it
     */
    public static ParsedCertificate parse(byte[] der) {
        var input = new Der(der);
        Der certificate = input.next(Der.SEQUENCE, "malformed certificate");
        Der signed = certificate.next(Der.SEQUENCE, "malformed tbs certificate");
        long version = version(signed);
        require(
                signed.integer(Der.INTEGER, "malformed serial number").signum() >= 0,
                "negative serial number");
        checkAlgorithm(signed, certificate);
        DistinguishedName.check(signed.next(Der.SEQUENCE, "malformed issuer"), false);
        Der validity = signed.next(Der.SEQUENCE, "malformed validity");
        Instant notBefore = time(validity);
        Instant notAfter = time(validity);
        DistinguishedName.check(signed.next(Der.SEQUENCE, "malformed issuer"), false);
        SubjectKey key = SubjectKey.read(signed);
        Extensions extensions = version == VERSION_3 ? extensions(signed) : new Extensions();
        var parsed =
                new ParsedCertificate(
                        key,
                        notBefore,
                        notAfter,
                        extensions.isAuthority(),
                        extensions.alternativeNames());
        certificate.bits("malformed signature");
        require(!input.hasNext(), "trailing data");
        return parsed;
    }

    private static long version(Der signed) {
        String problem = "malformed version";
        long version =
                signed.nextIs(Der.CONSTRUCTED)
                        ? signed.next(problem).smallInteger(Der.INTEGER, problem)
                        : 0;
        require(version >= 0, problem);
        require(version <= VERSION_3, "invalid version");
        return version;
    }

    private static void checkAlgorithm(Der signed, Der certificate) {
        Der inner = signed.next(Der.SEQUENCE, "malformed signature algorithm identifier");
        Der outer = certificate.next(Der.SEQUENCE, "malformed algorithm identifier");
        require(
                Arrays.equals(inner.rest(), outer.rest()),
                "inner and outer signature algorithm identifiers don't match");
        inner.algorithm();
    }

    private static Instant time(Der validity) {
        boolean utc = validity.nextIs(UTC_TIME);
        require(utc || validity.nextIs(GENERALIZED_TIME), "unsupported time format");
        String problem = utc ? "malformed UTCTime" : "malformed GeneralizedTime";
        String text = validity.next(problem).latin1();
        require(!text.matches(".*[-+]0000"), problem);
        try {
            return (utc ? UTC_FORMAT : GENERALIZED_FORMAT).parse(text, Instant::from);
        } catch (DateTimeParseException malformed) {
            throw new MalformedX509Exception(problem);
        }
    }

    private static DateTimeFormatter strict(DateTimeFormatterBuilder format) {
        return format.toFormatter(Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);
    }

    private static Extensions extensions(Der signed) {
        for (int uniqueId : new int[] {Der.PRIMITIVE + 1, Der.PRIMITIVE + 2}) {
            if (signed.nextIs(uniqueId)) {
                signed.next("malformed unique ID");
            }
        }
        var extensions = new Extensions();
        if (signed.nextIs(Der.CONSTRUCTED + 3)) {
            extensions.read(signed.next("malformed extensions"));
        }
        extensions.check();
        return extensions;
    }
}
