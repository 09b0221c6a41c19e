package dev.kaptan.cli.pki;

import dev.kaptan.cli.datadir.ClusterMetadata;
import dev.kaptan.cli.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The certificates of one cluster in a directory, named as <a
 * href="https://kubernetes.io/docs/setup/best-practices/certificates/">kubeadm names them</a>.
 *
 * <p>CAs and the service account key are never replaced. Other certificates are replaced a month
 * before they expire, or when their required addresses change.
 */
public final class ClusterPki {

    private static final Duration RENEW_BEFORE = Duration.ofDays(30);
    private static final String CLUSTER = "ca";

    private final Path directory;
    private final Clock clock;

    public ClusterPki(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * Creates the missing or outdated files.
     *
     * @throws IOException naming the file, if the directory is not writable or a file is corrupt
     */
    public void ensure(CertificateSubjects subjects) throws IOException {
        for (var leaf : leaves(subjects)) {
            if (!isCurrent(leaf)) {
                write(leaf.name(), leaf.issuer().issue(leaf.profile(), clock.instant()));
            }
        }
        signingKey();
        new EncryptionKeyFile(encryptionKeys()).ensure(clock.instant());
        for (var client : subjects.clients()) {
            kubeconfig(client);
        }
    }

    /**
     * Returns whether all certificates exist and need no renewal.
     *
     * @throws IOException in the same cases as {@link #ensure}
     */
    public boolean isCurrent(CertificateSubjects subjects) throws IOException {
        for (var leaf : leaves(subjects)) {
            if (!isCurrent(leaf)) {
                return false;
            }
        }
        return true;
    }

    private record LeafCertificate(
            CertificateAuthority issuer, String name, CertificateProfile profile) {}

    private List<LeafCertificate> leaves(CertificateSubjects subjects) throws IOException {
        var cluster = authority(CLUSTER, "kubernetes");
        var etcd = authority("etcd/ca", "etcd-ca");
        var frontProxy = authority("front-proxy-ca", "front-proxy-ca");
        var all = new ArrayList<LeafCertificate>();
        all.add(new LeafCertificate(cluster, "apiserver", subjects.apiServer()));
        all.add(
                new LeafCertificate(
                        cluster, "apiserver-kubelet-client", CertificateSubjects.KUBELET_CLIENT));
        all.add(
                new LeafCertificate(
                        frontProxy, "front-proxy-client", CertificateSubjects.FRONT_PROXY_CLIENT));
        all.add(new LeafCertificate(etcd, "etcd/server", subjects.etcdServer()));
        all.add(new LeafCertificate(etcd, "etcd/peer", subjects.etcdPeer()));
        all.add(
                new LeafCertificate(
                        etcd, "apiserver-etcd-client", CertificateSubjects.ETCD_CLIENT));
        for (var node : subjects.nodes()) {
            all.add(
                    new LeafCertificate(
                            cluster, "kubelet-" + node.name(), subjects.kubeletServer(node)));
        }
        for (var client : subjects.clients()) {
            all.add(new LeafCertificate(cluster, name(client), client.profile()));
        }
        return all;
    }

    private static String name(CertificateSubjects.Client client) {
        return "clients/" + client.file();
    }

    /**
     * Returns the path of the {@code EncryptionConfiguration} that encrypts Secrets in the store.
     */
    public Path encryptionKeys() {
        return file("encryption.yaml");
    }

    public Path file(String name) {
        return new DataDirectoryLayout(directory).pki().resolve(name);
    }

    public Path kubeconfig(String name) {
        return directory.resolve(name);
    }

    private CertificateAuthority authority(String name, String commonName) throws IOException {
        var certificate = file(name + ".crt");
        var key = file(name + ".key");
        if (Files.exists(certificate) && Files.exists(key)) {
            return new CertificateAuthority(
                    PemFiles.readCertificate(certificate), PemFiles.readKey(key));
        }
        if (Files.exists(certificate) || Files.exists(key)) {
            throw new IOException(
                    "of "
                            + certificate
                            + " and "
                            + key
                            + " one is missing: restore it, or remove both to create a new CA");
        }
        var created = CertificateAuthority.create(commonName, clock.instant());
        write(
                name,
                new CertificateAuthority.IssuedCertificate(created.certificate(), created.key()));
        return created;
    }

    private boolean isCurrent(LeafCertificate leaf) throws IOException {
        var certificate = file(leaf.name() + ".crt");
        return Files.exists(certificate)
                && Files.exists(file(leaf.name() + ".key"))
                && CertificateCheck.isUsable(
                        PemFiles.readCertificate(certificate),
                        leaf.issuer(),
                        leaf.profile(),
                        clock.instant().plus(RENEW_BEFORE));
    }

    private void write(String name, CertificateAuthority.IssuedCertificate issued)
            throws IOException {
        PemFiles.write(file(name + ".key"), PemEncoder.of(issued.key()));
        PemFiles.write(file(name + ".crt"), PemEncoder.of(issued.certificate()));
    }

    private void signingKey() throws IOException {
        if (Files.exists(file("sa.key")) && Files.exists(file("sa.pub"))) {
            return;
        }
        var pair = CertificateAuthority.signingKey();
        PemFiles.write(file("sa.key"), PemEncoder.of(pair.getPrivate()));
        PemFiles.write(file("sa.pub"), PemEncoder.of(pair.getPublic()));
    }

    private void kubeconfig(CertificateSubjects.Client client) throws IOException {
        var target = kubeconfig(client.file());
        var name = name(client);
        // Include the cluster's name, so that the kubeconfigs of several clusters can be merged.
        var named = ClusterMetadata.read(directory).name();
        var text =
                new Kubeconfig(
                                named == null ? "kaptan" : "kaptan-" + named,
                                client.server(),
                                PemEncoder.of(PemFiles.readCertificate(file(CLUSTER + ".crt"))),
                                named == null ? client.profile().commonName() : "kaptan-" + named,
                                Files.readString(file(name + ".crt")),
                                Files.readString(file(name + ".key")))
                        .render();
        if (!Files.exists(target) || !Files.readString(target).equals(text)) {
            PemFiles.write(target, text);
        }
    }
}
