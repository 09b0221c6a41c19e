package dev.kaptan.differential.crd;

import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes certificates and requests byte by byte, because libraries refuse to write unusual ones.
 */
final class X509Samples {
    static final Map<String, KeyPair> KEYS = new LinkedHashMap<>();

    /** The alternatives for each part of a certificate. The first is the usual one. */
    static final Map<String, Map<String, byte[]>> PARTS = new LinkedHashMap<>();

    private static final byte[] AUTHORITY = extension("2.5.29.19", true, sequence(hex("0101ff")));
    private static final byte[] ED25519 = sequence(oid("1.3.101.112"));

    static {
        KEYS.put("Ed25519", key("Ed25519", NamedParameterSpec.ED25519));
        KEYS.put("Ed448", key("Ed448", NamedParameterSpec.ED448));
        for (String curve : List.of("secp256r1", "secp384r1", "secp521r1")) {
            KEYS.put(curve, key("EC", new ECGenParameterSpec(curve)));
        }
        for (int bits : List.of(768, 1024, 2048)) {
            KEYS.put(
                    "RSA" + bits,
                    key("RSA", new RSAKeyGenParameterSpec(bits, RSAKeyGenParameterSpec.F4)));
        }
        hexParts(
                "version",
                "a003020102",
                "",
                "a003020100",
                "a003020101",
                "a003020103",
                "a0030201ff");
        hexParts(
                "serial",
                "020101",
                "020100",
                "0201ff",
                "02020001",
                "0200",
                "0219" + "11".repeat(25));
        add("algorithm", "Ed25519", ED25519);
        add("algorithm", "unknown", sequence(oid("1.2.3.4")));
        add("algorithm", "empty", sequence());
        names("issuer");
        times();
        names("subject");
        keys();
        extensions();
    }

    private X509Samples() {}

    /** Returns a certificate with the named alternatives. No server verifies its signature. */
    static byte[] certificate(Map<String, String> choices) {
        byte[][] parts =
                PARTS.keySet().stream().map(part -> part(part, choices)).toArray(byte[][]::new);
        return sequence(sequence(parts), part("algorithm", choices), element(3, new byte[65]));
    }

    /** Returns a request with the subject and extensions of the choices. */
    static byte[] request(Map<String, String> choices, KeyPair key, String algorithm) {
        byte[] extensions = part("extensions", choices);
        if (extensions.length > 0) {
            extensions[0] = 0x31;
            extensions = sequence(oid("1.2.840.113549.1.9.14"), extensions);
        }
        byte[] signed =
                sequence(
                        hex("020100"),
                        part("subject", choices),
                        key.getPublic().getEncoded(),
                        element(0xa0, extensions));
        try {
            var signature = Signature.getInstance(algorithm);
            signature.initSign(key.getPrivate());
            signature.update(signed);
            AlgorithmIdentifier identifier =
                    new DefaultSignatureAlgorithmIdentifierFinder().find(algorithm);
            return sequence(
                    signed, identifier.getEncoded(), element(3, new byte[1], signature.sign()));
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] part(String part, Map<String, String> choices) {
        var alternatives = PARTS.get(part);
        return alternatives
                .get(choices.getOrDefault(part, alternatives.keySet().iterator().next()))
                .clone();
    }

    private static void names(String part) {
        add(part, "usual", name(text(0x0c, "example")));
        add(part, "empty", sequence());
        add(part, "empty set", sequence(element(0x31)));
        for (int tag : List.of(0x02, 0x0c, 0x12, 0x13, 0x14, 0x16, 0x1a, 0x1c, 0x1e)) {
            for (String value : List.of("", "1234", "a_b@", "a*b&", "\u00ff\u00ff")) {
                add(part, "tag %d %s".formatted(tag, value), name(text(tag, value)));
            }
        }
    }

    private static byte[] name(byte[] value) {
        return sequence(element(0x31, sequence(oid("2.5.4.11"), value)));
    }

    private static void times() {
        for (String time :
                List.of(
                        "240101000000Z",
                        "2401010000Z",
                        "240101000000+0100",
                        "240101000000+0000",
                        "240101000000",
                        "240230000000Z",
                        "240101240000Z",
                        "240101000060Z",
                        "20240101000000Z",
                        "20240101000000.5Z",
                        "202401010000Z",
                        "99991231235959Z",
                        "00000101000000Z")) {
            for (int tag : List.of(0x17, 0x18)) {
                add(
                        "validity",
                        "tag %d %s".formatted(tag, time),
                        sequence(text(tag, time), text(0x17, "490101000000Z")));
            }
        }
    }

    private static void keys() {
        KEYS.forEach((name, key) -> add("key", name, key.getPublic().getEncoded()));
        add("key", "unknown", sequence(sequence(oid("1.2.3.4")), hex("03020001")));
        add("key", "short Ed25519", sequence(ED25519, element(3, new byte[32])));
        add(
                "key",
                "Ed25519 with parameters",
                sequence(sequence(oid("1.3.101.112"), hex("0500")), element(3, new byte[33])));
        add(
                "key",
                "RSA without parameters",
                sequence(sequence(oid("1.2.840.113549.1.1.1")), hex("0309003006020111020103")));
        for (String curve : List.of("1.2.840.10045.3.1.7", "1.3.132.0.10")) {
            byte[] identifier = sequence(oid("1.2.840.10045.2.1"), oid(curve));
            add(
                    "key",
                    "no point of " + curve,
                    sequence(identifier, element(3, hex("0004" + "01".repeat(64)))));
            add(
                    "key",
                    "compressed on " + curve,
                    sequence(identifier, element(3, hex("0002" + "01".repeat(32)))));
        }
    }

    private static void extensions() {
        add("extensions", "authority", element(0xa3, sequence(AUTHORITY)));
        add("extensions", "none", new byte[0]);
        add("extensions", "empty", element(0xa3, sequence()));
        withAuthority("twice", AUTHORITY);
        for (String value :
                List.of(
                        "3000",
                        "3003010100",
                        "3003010101",
                        "30060101ff020100",
                        "30060101ff0201ff",
                        "0500")) {
            add(
                    "extensions",
                    "constraints " + value,
                    element(0xa3, sequence(extension("2.5.29.19", false, hex(value)))));
        }
        for (String id :
                List.of(
                        "2.5.29.14",
                        "2.5.29.15",
                        "2.5.29.17",
                        "2.5.29.18",
                        "2.5.29.30",
                        "2.5.29.31",
                        "2.5.29.32",
                        "2.5.29.33",
                        "2.5.29.35",
                        "2.5.29.36",
                        "2.5.29.37",
                        "2.5.29.54",
                        "1.3.6.1.5.5.7.1.1",
                        "1.2.3.4")) {
            for (String value :
                    List.of(
                            "",
                            "3000",
                            "040101",
                            "03020106",
                            "020101",
                            "300306012a",
                            "3005300306012a",
                            "300a300306012a300306012a")) {
                withAuthority(id + " " + value, extension(id, false, hex(value)));
                withAuthority(id + " critical " + value, extension(id, true, hex(value)));
            }
        }
        for (int tag : List.of(0x81, 0x82, 0x86, 0x87)) {
            for (String value :
                    List.of(
                            "",
                            "a.example",
                            "*.a_b.example",
                            ".example",
                            "example.",
                            "a..b",
                            "a b",
                            "\u00e9",
                            "a@b.example",
                            "@b",
                            "10.0.0.1",
                            "1234",
                            "1234\u00ff\u00ff\0\0",
                            "spiffe://a.example/b",
                            "spiffe://a.example./b",
                            "https://a_b:1/{c}|",
                            "https://a:b",
                            "http://a/%zz",
                            "urn:a:b",
                            ":a")) {
                String name = "tag %d %s".formatted(tag, value.replace('\0', '0'));
                withAuthority(
                        "name " + name, extension("2.5.29.17", false, sequence(text(tag, value))));
                withAuthority(
                        "constraint " + name,
                        extension(
                                "2.5.29.30",
                                true,
                                sequence(element(0xa0, sequence(text(tag, value))))));
            }
        }
    }

    private static void withAuthority(String name, byte[] extension) {
        add("extensions", name, element(0xa3, sequence(AUTHORITY, extension)));
    }

    private static byte[] extension(String id, boolean critical, byte[] value) {
        return sequence(oid(id), hex(critical ? "0101ff" : ""), element(4, value));
    }

    private static void hexParts(String part, String... values) {
        List.of(values).forEach(value -> add(part, value, hex(value)));
    }

    private static void add(String part, String name, byte[] value) {
        PARTS.computeIfAbsent(part, first -> new LinkedHashMap<>()).put(name, value);
    }

    /** The keys are the same in each run, so that a changed byte has the recorded effect. */
    static KeyPair key(String algorithm, AlgorithmParameterSpec parameters) {
        try {
            var random = SecureRandom.getInstance("SHA1PRNG");
            random.setSeed(KEYS.size() + 1);
            var generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(parameters, random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] oid(String id) {
        try {
            return new ASN1ObjectIdentifier(id).getEncoded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static byte[] text(int tag, String value) {
        return element(tag, value.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static byte[] sequence(byte[]... parts) {
        return element(0x30, parts);
    }

    private static byte[] element(int tag, byte[]... parts) {
        var content = new ByteArrayOutputStream();
        List.of(parts).forEach(content::writeBytes);
        int size = content.size();
        String length = size < 128 ? "%02x" : size < 256 ? "81%02x" : "82%04x";
        var element = new ByteArrayOutputStream();
        element.write(tag);
        element.writeBytes(hex(length.formatted(size)));
        element.writeBytes(content.toByteArray());
        return element.toByteArray();
    }
}
