package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.helpers.PemBlock;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.HexFormat;
import java.util.stream.Stream;

/** The key pair of a Pod's certificate. The private key never leaves the node. */
final class PodKey {

    private static final int SEQUENCE = 0x30;
    private static final int BIT_STRING = 0x03;

    /** The version and the empty subject of a PKCS #10 request, in DER. */
    private static final String VERSION_AND_SUBJECT = "0201003000";

    private static final String NO_ATTRIBUTES = "a000";

    /**
     * @param identifier the content of the signature's AlgorithmIdentifier, in DER
     */
    private record Algorithm(String key, String signature, String identifier) {
        static final Algorithm RSA =
                new Algorithm("RSA", "SHA256withRSA", "06092a864886f70d01010b0500");
        static final Algorithm ECDSA =
                new Algorithm("EC", "SHA256withECDSA", "06082a8648ce3d040302");
        static final Algorithm ED25519 = new Algorithm("Ed25519", "Ed25519", "06032b6570");
    }

    private final Algorithm algorithm;
    private final KeyPair pair;

    private PodKey(Algorithm algorithm, int bits) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance(algorithm.key());
        generator.initialize(bits);
        this.algorithm = algorithm;
        this.pair = generator.generateKeyPair();
    }

    /** Generates a key of one of the API's {@code keyType} values. */
    static PodKey generate(String type) throws GeneralSecurityException {
        return switch (type) {
            case "RSA3072" -> new PodKey(Algorithm.RSA, 3072);
            case "RSA4096" -> new PodKey(Algorithm.RSA, 4096);
            case "ECDSAP256" -> new PodKey(Algorithm.ECDSA, 256);
            case "ECDSAP384" -> new PodKey(Algorithm.ECDSA, 384);
            case "ECDSAP521" -> new PodKey(Algorithm.ECDSA, 521);
            case "ED25519" -> new PodKey(Algorithm.ED25519, 255);
            default -> throw PodConfigException.of("unknown key type \"" + type + "\"");
        };
    }

    String privateKeyPem() {
        return PemBlock.of("PRIVATE KEY", pair.getPrivate().getEncoded()).text();
    }

    /** Returns a signed PKCS #10 request (RFC 2986) that contains nothing but the public key. */
    byte[] certificateRequest() throws GeneralSecurityException {
        var hex = HexFormat.of();
        byte[] info =
                der(
                        SEQUENCE,
                        hex.parseHex(VERSION_AND_SUBJECT),
                        pair.getPublic().getEncoded(),
                        hex.parseHex(NO_ATTRIBUTES));
        var signer = Signature.getInstance(algorithm.signature());
        signer.initSign(pair.getPrivate());
        signer.update(info);
        return der(
                SEQUENCE,
                info,
                der(SEQUENCE, hex.parseHex(algorithm.identifier())),
                der(BIT_STRING, new byte[1], signer.sign()));
    }

    /** Encodes a value of less than 64 KiB. */
    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
