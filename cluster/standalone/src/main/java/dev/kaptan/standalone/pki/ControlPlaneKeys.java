package dev.kaptan.standalone.pki;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys that all control plane nodes share. They are transferred encrypted, as with <a
 * href="https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init/#uploading-control-plane-certificates-to-the-cluster">kubeadm's
 * certificate key</a>: AES-256-GCM, with the nonce prepended.
 *
 * @param files the PEM and YAML contents by path relative to {@code pki}
 */
public record ControlPlaneKeys(Map<String, String> files) {

    static final List<String> NAMES =
            List.of(
                    "ca.crt",
                    "ca.key",
                    "etcd/ca.crt",
                    "etcd/ca.key",
                    "front-proxy-ca.crt",
                    "front-proxy-ca.key",
                    "sa.key",
                    "sa.pub",
                    "encryption.yaml");

    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    public ControlPlaneKeys {
        files = Map.copyOf(files);
    }

    /** Reads the keys from a cluster's data directory. */
    public static ControlPlaneKeys read(Path dataDirectory) throws IOException {
        var files = new LinkedHashMap<String, String>();
        for (var name : NAMES) {
            files.put(
                    name,
                    FileLimit.SETTINGS.readString(dataDirectory.resolve("pki").resolve(name)));
        }
        return new ControlPlaneKeys(files);
    }

    public void write(Path dataDirectory) throws IOException {
        for (var name : NAMES) {
            DurableFiles.write(
                    dataDirectory.resolve("pki").resolve(name),
                    files.getOrDefault(
                            name, "")); // always present, because decryption has checked it
        }
    }

    /** Generates a certificate key of 64 hexadecimal digits. */
    public static String newKey(SecureRandom random) {
        var key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return HexFormat.of().formatHex(key);
    }

    /**
     * Encrypts the files.
     *
     * @param key a key from {@link #newKey}
     * @return the data of a Secret, in base64
     */
    public Map<String, String> seal(String key, SecureRandom random) {
        var sealed = new LinkedHashMap<String, String>();
        files.forEach((name, text) -> sealed.put(entry(name), encrypt(text, key, random)));
        return sealed;
    }

    /**
     * Returns the Secret key for a file, with a hyphen for each slash, as in kubeadm's {@code
     * etcd-ca.crt}.
     */
    private static String entry(String name) {
        return name.replace('/', '-');
    }

    static String encrypt(String text, String key, SecureRandom random) {
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            var encrypted =
                    cipher(Cipher.ENCRYPT_MODE, key, nonce)
                            .doFinal(text.getBytes(StandardCharsets.UTF_8));
            var whole = Arrays.copyOf(nonce, nonce.length + encrypted.length);
            System.arraycopy(encrypted, 0, whole, nonce.length, encrypted.length);
            return Base64.getEncoder().encodeToString(whole);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no " + CIPHER, e);
        }
    }

    /**
     * Decrypts the result of {@link #seal}.
     *
     * @throws UserException if the key is wrong or a file is missing
     */
    public static ControlPlaneKeys unseal(Map<String, String> sealed, String key) {
        if (!key.matches("[0-9a-f]{64}")) {
            throw new UserException(
                    "--certificate-key must be 64 hexadecimal digits, as printed by kaptan token"
                            + " create --control-plane");
        }
        var files = new LinkedHashMap<String, String>();
        for (var name : NAMES) {
            var text = sealed.get(entry(name));
            if (text == null) {
                throw new UserException(
                        "the cluster did not provide its %s: run kaptan token create --control-plane for a new join command"
                                .formatted(name));
            }
            files.put(name, decrypt(text, key));
        }
        return new ControlPlaneKeys(files);
    }

    static String decrypt(String text, String key) {
        var whole = Base64.getDecoder().decode(text);
        try {
            var nonce = Arrays.copyOf(whole, NONCE_BYTES);
            var clear =
                    cipher(Cipher.DECRYPT_MODE, key, nonce)
                            .doFinal(whole, NONCE_BYTES, whole.length - NONCE_BYTES);
            return new String(clear, StandardCharsets.UTF_8);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new UserException(
                    "the --certificate-key does not match this --token: copy both from the same"
                            + " output of kaptan token create --control-plane",
                    e);
        }
    }

    private static Cipher cipher(int mode, String key, byte[] nonce)
            throws GeneralSecurityException {
        var cipher = Cipher.getInstance(CIPHER);
        cipher.init(
                mode,
                new SecretKeySpec(HexFormat.of().parseHex(key), "AES"),
                new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
