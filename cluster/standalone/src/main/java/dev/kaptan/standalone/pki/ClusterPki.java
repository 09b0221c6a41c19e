package dev.kaptan.standalone.pki;

import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.cluster.pki.CertificateProfile;
import dev.kaptan.cluster.pki.Kubeconfig;
import dev.kaptan.cluster.pki.PemEncoder;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The certificates of one cluster in a directory, named as <a
 * href="https://kubernetes.io/docs/setup/best-practices/certificates/">kubeadm names them</a>.
 *
 * <p>The {@link ClusterRootKeys} are never replaced. Other certificates are replaced a month before
 * they expire, or when their required addresses change.
 */
public final class ClusterPki {

    private static final Duration RENEW_BEFORE = Duration.ofDays(30);
    private static final String CLUSTER = "ca";

    private final Path directory;
    private final Clock clock;
    private final ClusterRootKeys roots;

    public ClusterPki(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
        this.roots = new ClusterRootKeys(directory);
    }

    /**
     * Creates the missing or outdated files.
     *
     * @throws IOException naming the file, if the directory is not writable, a file is corrupt or a
     *     root key of an existing cluster is missing
     */
    public void ensure(CertificateSubjects subjects) throws IOException {
        // Certificates are issued only once all root keys are on disk.
        if (Files.exists(file("apiserver.crt")) || Files.exists(kubeconfig("kubeconfig"))) {
            roots.requireComplete();
        } else {
            roots.initialize(clock.instant());
        }
        var files = new LinkedHashMap<Path, String>();
        for (var leaf : leaves(subjects)) {
            if (!isCurrent(leaf)) {
                var issued = leaf.issuer().issue(leaf.profile(), clock.instant());
                files.put(file(leaf.name() + ".key"), PemEncoder.of(issued.key()));
                files.put(file(leaf.name() + ".crt"), PemEncoder.of(issued.certificate()));
            }
        }
        for (var client : subjects.clients()) {
            addKubeconfig(client, subjects.context(), files);
        }
        DurableFiles.writeAll(files);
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
        var cluster = roots.read(ClusterRootKeys.Authority.CLUSTER);
        var etcd = roots.read(ClusterRootKeys.Authority.ETCD);
        var frontProxy = roots.read(ClusterRootKeys.Authority.FRONT_PROXY);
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
        return file(ClusterRootKeys.ENCRYPTION);
    }

    public Path file(String name) {
        return new DataDirectoryLayout(directory).pki().resolve(name);
    }

    public Path kubeconfig(String name) {
        return directory.resolve(name);
    }

    private boolean isCurrent(LeafCertificate leaf) throws IOException {
        var certificate = file(leaf.name() + ".crt");
        return certificate.toFile().length() > 0
                && file(leaf.name() + ".key").toFile().length() > 0
                && CertificateCheck.isUsable(
                        PemFiles.readCertificate(certificate),
                        leaf.issuer(),
                        leaf.profile(),
                        clock.instant().plus(RENEW_BEFORE));
    }

    private static String content(Path file, Map<Path, String> unwritten) throws IOException {
        var text = unwritten.get(file);
        return text == null ? FileLimit.SETTINGS.readString(file) : text;
    }

    private void addKubeconfig(
            CertificateSubjects.Client client, @Nullable String context, Map<Path, String> files)
            throws IOException {
        var target = kubeconfig(client.file());
        var name = name(client);
        // Include the cluster's name, so that the kubeconfigs of several clusters can be merged.
        var cluster = ClusterMetadata.read(directory).name();
        var named =
                context != null && client.file().equals(CertificateSubjects.ADMINISTRATOR)
                        ? context
                        : cluster == null ? null : "kaptan-" + cluster;
        var text =
                new Kubeconfig(
                                named == null ? "kaptan" : named,
                                client.server(),
                                PemEncoder.of(PemFiles.readCertificate(file(CLUSTER + ".crt"))),
                                named == null ? client.profile().commonName() : named,
                                content(file(name + ".crt"), files),
                                content(file(name + ".key"), files))
                        .render();
        if (!Files.exists(target) || !FileLimit.SETTINGS.readString(target).equals(text)) {
            files.put(target, text);
        }
    }
}
