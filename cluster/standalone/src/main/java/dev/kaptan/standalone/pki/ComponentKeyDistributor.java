package dev.kaptan.standalone.pki;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies the certificates and keys that each service needs into a directory of its own. Only a
 * signer gets a CA key. Paths are flattened, so {@code etcd/server.crt} becomes {@code
 * etcd-server.crt}.
 */
public final class ComponentKeyDistributor {

    private static final List<String> STATE =
            List.of(
                    "etcd/ca.crt",
                    "etcd/server.crt",
                    "etcd/server.key",
                    "etcd/peer.crt",
                    "etcd/peer.key");
    private static final List<String> GATEWAY =
            List.of(
                    "ca.crt",
                    "apiserver.crt",
                    "apiserver.key",
                    "sa.key",
                    "sa.pub",
                    "encryption.yaml",
                    "tokens.csv",
                    "etcd/ca.crt",
                    "apiserver-etcd-client.crt",
                    "apiserver-etcd-client.key",
                    "apiserver-kubelet-client.crt",
                    "apiserver-kubelet-client.key",
                    "front-proxy-ca.crt",
                    "front-proxy-client.crt",
                    "front-proxy-client.key");

    private static final int TOKEN_BYTES = 32;

    private final ClusterPki pki;

    public ComponentKeyDistributor(ClusterPki pki) {
        this.pki = pki;
    }

    /**
     * Writes the subdirectories {@code state}, {@code gateway}, {@code scheduler}, {@code
     * controller}, {@code admin} and {@code monitoring}. If there are nodes, also writes {@code
     * network} and one subdirectory per node.
     *
     * @param signer whether to write {@code signer}: the controller's files and the cluster CA's
     *     key
     */
    public void distribute(Path directory, List<String> nodes, boolean signer) throws IOException {
        createMonitoringToken();
        var copies = new LinkedHashMap<Path, String>();
        for (var service : files(nodes, signer).entrySet()) {
            for (var file : service.getValue()) {
                var name = file.startsWith("../") ? file.substring(3) : file.replace('/', '-');
                copies.put(
                        directory.resolve(service.getKey()).resolve(name),
                        FileLimit.SETTINGS.readString(pki.file(file)));
            }
        }
        DurableFiles.writeAll(copies);
    }

    /** Creates a static token that may only read metrics, and the gateway's file that lists it. */
    private void createMonitoringToken() throws IOException {
        if (Files.exists(pki.file("tokens.csv"))) {
            return;
        }
        var secret = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(secret);
        var token = HexFormat.of().formatHex(secret);
        DurableFiles.write(pki.file("monitoring.token"), token);
        DurableFiles.write(
                pki.file("tokens.csv"), token + ",prometheus,prometheus,system:monitoring\n");
    }

    /** Returns the files that each service needs, as paths relative to {@code pki}. */
    private static Map<String, List<String>> files(List<String> nodes, boolean signer) {
        var files = new LinkedHashMap<String, List<String>>();
        files.put("state", STATE);
        files.put("gateway", GATEWAY);
        files.put("scheduler", List.of("../scheduler.conf"));
        files.put("controller", List.of("../controller-manager.conf", "ca.crt"));
        if (signer) {
            files.put("signer", List.of("../controller-manager.conf", "ca.crt", "ca.key"));
        }
        files.put("admin", List.of("../kubeconfig"));
        files.put("monitoring", List.of("monitoring.token", "ca.crt"));
        if (!nodes.isEmpty()) {
            files.put("network", List.of("../" + CertificateSubjects.NETWORK));
        }
        for (var node : nodes) {
            var name = "kubelet-" + node;
            files.put(
                    node, List.of("../" + name + ".conf", name + ".crt", name + ".key", "ca.crt"));
        }
        return files;
    }
}
