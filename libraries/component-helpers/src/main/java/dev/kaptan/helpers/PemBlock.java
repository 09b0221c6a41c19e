package dev.kaptan.helpers;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * One block of a PEM file (RFC 7468).
 *
 * @param type for example {@code CERTIFICATE}
 * @param base64 the content in canonical form, without line breaks
 * @param hasHeaders whether lines such as {@code Proc-Type: 4,ENCRYPTED} preceded the content
 */
public record PemBlock(String type, String base64, boolean hasHeaders) {

    public static final String CERTIFICATE = "CERTIFICATE";

    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";

    public static PemBlock of(String type, byte[] content) {
        return new PemBlock(type, Base64.getEncoder().encodeToString(content), false);
    }

    /**
     * Returns the blocks of a text. Like Go's {@code pem.Decode}, skips malformed blocks and the
     * text between blocks.
     */
    public static List<PemBlock> parseAll(String text) {
        var blocks = new ArrayList<PemBlock>();
        List<String> lines = text.lines().map(String::stripTrailing).toList();
        int begin = -1;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(BEGIN) && lines.get(i).endsWith(DASHES)) {
                begin = i;
            } else if (begin >= 0 && lines.get(i).startsWith(END)) {
                PemBlock block = parse(lines.get(begin), lines.subList(begin + 1, i), lines.get(i));
                if (block != null) {
                    blocks.add(block);
                }
                begin = -1;
            }
        }
        return blocks;
    }

    /** Returns the first block of a type in a text, or null. */
    public static @Nullable PemBlock first(String text, String type) {
        return parseAll(text).stream()
                .filter(each -> each.type.equals(type))
                .findFirst()
                .orElse(null);
    }

    /** Returns the certificates of a bundle for TLS. Like Go, skips those that it cannot parse. */
    public static List<X509Certificate> certificates(String bundle) {
        return parseAll(bundle).stream()
                .filter(block -> block.type.equals(CERTIFICATE))
                .flatMap(block -> Stream.ofNullable(block.certificate()))
                .toList();
    }

    private static @Nullable PemBlock parse(String first, List<String> body, String last) {
        String type = first.substring(BEGIN.length(), first.length() - DASHES.length());
        if (!last.equals(END + type + DASHES)) {
            return null;
        }
        List<String> content = body.stream().dropWhile(line -> line.contains(":")).toList();
        try {
            byte[] bytes =
                    Base64.getDecoder().decode(String.join("", content).replaceAll("[ \t]", ""));
            return new PemBlock(
                    type, Base64.getEncoder().encodeToString(bytes), content.size() < body.size());
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    public byte[] content() {
        return Base64.getDecoder().decode(base64);
    }

    /** Returns the content as a certificate for TLS, or null if the JDK cannot parse it. */
    public @Nullable X509Certificate certificate() {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(content()));
        } catch (CertificateException malformed) {
            return null;
        }
    }

    /** Returns the block in PEM format, without headers. */
    public String text() {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content());
        return BEGIN + type + DASHES + "\n" + lines + "\n" + END + type + DASHES + "\n";
    }
}
