package dev.kaptan.standalone.pki;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.cluster.pki.PemEncoder;
import dev.kaptan.cluster.pki.X509Certificates;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The keys that cannot be replaced without loss: the CAs, the service account key and the
 * encryption keys. Only a new cluster creates them unasked.
 */
public record ClusterRootKeys(Path dataDirectory) {

    /** The name of the file with the encryption keys. */
    public static final String ENCRYPTION = "encryption.yaml";

    private static final Duration WARN_BEFORE = Duration.ofDays(365);

    /** The CAs, with kubeadm's names. */
    enum Authority {
        CLUSTER("ca", "kubernetes"),
        ETCD("etcd/ca", "etcd-ca"),
        FRONT_PROXY("front-proxy-ca", "front-proxy-ca");

        private final String certificate;
        private final String key;
        private final String commonName;

        Authority(String stem, String commonName) {
            this.certificate = stem + ".crt";
            this.key = stem + ".key";
            this.commonName = commonName;
        }
    }

    private Path file(String name) {
        return new DataDirectoryLayout(dataDirectory).pki().resolve(name);
    }

    /** An empty file counts as missing. */
    private boolean isMissing(String name) {
        return file(name).toFile().length() == 0;
    }

    CertificateAuthority read(Authority authority) throws IOException {
        return new CertificateAuthority(
                PemFiles.readCertificate(file(authority.certificate)),
                PemFiles.readKey(file(authority.key)));
    }

    /** Returns the contents of those that exist, by their paths relative to {@code pki}. */
    public Map<String, String> readAll() throws IOException {
        var files = new HashMap<String, String>();
        for (var name : ControlPlaneKeys.NAMES) {
            if (!isMissing(name)) {
                files.put(name, FileLimit.SETTINGS.readString(file(name)));
            }
        }
        return files;
    }

    /**
     * Returns whether {@link #restoreMissing} could restore anything from files with these names.
     */
    public boolean lacksAnyOf(Set<String> names) {
        return ControlPlaneKeys.NAMES.stream().filter(names::contains).anyMatch(this::isMissing);
    }

    /**
     * Writes the missing files from the result of {@link #readAll}, unless the other half of a key
     * pair differs from the saved one.
     *
     * @return the names of the files that were written
     */
    public List<String> restoreMissing(Map<String, String> saved) throws IOException {
        var present = readAll();
        var foreign =
                present.keySet().stream()
                        .filter(name -> !Objects.equals(present.get(name), saved.get(name)))
                        .map(ClusterRootKeys::stem)
                        .toList();
        var names =
                ControlPlaneKeys.NAMES.stream()
                        .filter(name ->
                                saved.containsKey(name)
                                        && isMissing(name)
                                        && !foreign.contains(stem(name)))
                        .toList();
        var files = new LinkedHashMap<Path, String>();
        names.forEach(name -> files.put(file(name), saved.get(name)));
        DurableFiles.writeAll(files);
        return names;
    }

    private static String stem(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }

    /**
     * Checks that no key is missing.
     *
     * @throws IOException naming the missing files and the ways to get them back
     */
    public void requireComplete() throws IOException {
        var missing = ControlPlaneKeys.NAMES.stream().filter(this::isMissing).toList();
        if (missing.isEmpty()) {
            return;
        }
        throw new IOException(
                ("the cluster exists, but %s lacks %s: restore it from a backup, from your copy of"
                     + " that directory or from another control plane node%s. If it is lost, kaptan"
                     + " certificates recreate creates a new one, and %s")
                        .formatted(
                                file(""),
                                String.join(", ", missing),
                                missing.contains(ENCRYPTION)
                                        ? " (each snapshot also has it, as snapshots/NAME/"
                                                + ENCRYPTION
                                                + ")"
                                        : "",
                                missing.contains(ENCRYPTION)
                                        ? "the existing Secrets stay unreadable"
                                        : "what a lost key has signed is rejected"));
    }

    /**
     * Checks that the CAs and the service account key are still those that this control plane node
     * shares with the others. With another key, its controllers would publish that CA to all Pods,
     * and issue tokens that the other nodes reject.
     *
     * @param storeToken identifies the control plane; the first call for it records the keys
     * @throws IOException naming the first file that differs
     */
    public void requireShared(String storeToken) throws IOException {
        requireComplete();
        var hashes = new LinkedHashMap<String, String>();
        for (var authority : Authority.values()) {
            var current = read(authority); // a renewed certificate has the same public key
            hashes.put(
                    authority.certificate,
                    Sha256.hex(current.certificate().getPublicKey().getEncoded()));
            hashes.put(
                    authority.key, Sha256.hex(PemFiles.readKey(file(authority.key)).getEncoded()));
        }
        for (var name : List.of("sa.key", "sa.pub")) {
            hashes.put(name, Sha256.hex(FileLimit.SETTINGS.readString(file(name)).strip()));
        }
        var record = new DataDirectoryLayout(dataDirectory).sharedKeyHashes();
        var recorded =
                Files.exists(record) ? FileLimit.SETTINGS.readLines(record) : List.<String>of();
        if (!recorded.contains(storeToken)) {
            DurableFiles.write(
                    record, storeToken + "\n" + String.join("\n", hashes.values()) + "\n");
            return;
        }
        for (var hash : hashes.entrySet()) {
            if (!recorded.contains(hash.getValue())) {
                throw new IOException(
                        "%s is not the one that the control plane uses: copy it from another control plane node, or delete %s if you have replaced it on all of them"
                                .formatted(file(hash.getKey()), record));
            }
        }
    }

    /** Creates the keys of a new cluster, and keeps those that an administrator has provided. */
    void initialize(Instant now) throws IOException {
        for (var authority : Authority.values()) {
            if (isMissing(authority.key) && !isMissing(authority.certificate)) {
                throw new IOException(
                        "%s is missing: restore it, or remove %s to create a new CA"
                                .formatted(file(authority.key), file(authority.certificate)));
            }
        }
        createMissing(now, true);
    }

    /**
     * Creates the missing keys. A missing certificate or public key is derived from its private
     * key, so nothing is invalidated then.
     *
     * @return the files that were written
     */
    public List<Path> createMissing(Instant now, boolean withEncryptionKey) throws IOException {
        // Private keys come first, so that an interrupted call can be repeated.
        var files = new LinkedHashMap<Path, String>();
        for (var authority : Authority.values()) {
            if (isMissing(authority.key) || isMissing(authority.certificate)) {
                var pair = keyPair(authority.key, files);
                files.put(
                        file(authority.certificate),
                        PemEncoder.of(
                                X509Certificates.selfSigned(authority.commonName, pair, now)));
            }
        }
        if (isMissing("sa.key") || isMissing("sa.pub")) {
            var pair = keyPair("sa.key", files);
            files.put(file("sa.pub"), PemEncoder.of(pair.getPublic()));
        }
        if (withEncryptionKey && isMissing(ENCRYPTION)) {
            files.put(file(ENCRYPTION), EncryptionConfigEditor.initialConfig(now));
        }
        DurableFiles.writeAll(files);
        return List.copyOf(files.keySet());
    }

    /** Reads a key pair, or generates one and adds its private key to the files to write. */
    private KeyPair keyPair(String name, Map<Path, String> files) throws IOException {
        if (!isMissing(name)) {
            return PemFiles.readKeyPair(file(name));
        }
        var pair = CertificateAuthority.signingKey();
        files.put(file(name), PemEncoder.of(pair.getPrivate()));
        return pair;
    }

    /**
     * Gives each CA a new certificate for the same name and key, so that everything that it has
     * signed stays valid.
     *
     * @throws IOException if another CA has issued one of them; nothing is changed then
     */
    public void renewAuthorities(Instant now) throws IOException {
        requireComplete();
        var files = new LinkedHashMap<Path, String>();
        for (var authority : Authority.values()) {
            var current = read(authority);
            if (!isSelfSigned(current.certificate())) {
                throw new IOException(
                        file(authority.certificate) + " was issued by another CA: renew it there");
            }
            files.put(
                    file(authority.certificate),
                    PemEncoder.of(X509Certificates.renewed(current, now)));
        }
        DurableFiles.writeAll(files);
    }

    private static boolean isSelfSigned(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
    }

    /** Returns a warning for each CA that expires within a year. */
    public List<String> expiryWarnings(Instant now) throws IOException {
        var warnings = new ArrayList<String>();
        for (var authority : Authority.values()) {
            if (isMissing(authority.certificate)) {
                continue;
            }
            var file = file(authority.certificate);
            var end = PemFiles.readCertificate(file).getNotAfter().toInstant();
            if (end.isBefore(now.plus(WARN_BEFORE))) {
                warnings.add(
                        "the CA %s %s on %s: kaptan certificates renew extends it"
                                .formatted(
                                        file,
                                        end.isBefore(now) ? "expired" : "expires",
                                        LocalDate.ofInstant(end, ZoneOffset.UTC)));
            }
        }
        return warnings;
    }
}
