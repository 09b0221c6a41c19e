package dev.kaptan.cli.command.hidden;

import dev.kaptan.api.engine.storage.identity.StoreIdentity;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.connect.NameValidatingClient;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.pki.ComponentKeyDistributor;
import dev.kaptan.standalone.pki.PkiSecretStore;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Creates certificates and kubeconfigs for a cluster of separate processes. */
@Command(
        name = "pki",
        hidden = true,
        description = "Generate certificates and kubeconfigs in a directory.")
public final class PkiCommand implements Callable<Integer> {

    private static final Duration STORE_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @Option(names = "--out", required = true, description = "Directory to write to")
    Path out = Path.of("");

    @Option(
            names = "--server",
            required = true,
            description = "API server URL for the admin kubeconfig")
    String server = "";

    @Option(
            names = "--internal-server",
            required = true,
            description = "API server URL for the services' kubeconfigs")
    String internalServer = "";

    @Option(
            names = "--host",
            required = true,
            split = ",",
            description = "Hostnames and IP addresses of the servers")
    List<String> hosts = List.of();

    @Option(names = "--service-address", defaultValue = "10.96.0.1")
    String serviceAddress = "";

    @Option(names = "--node", split = ",", description = "Names of the nodes")
    List<String> nodes = List.of();

    @Option(
            names = "--keys",
            description =
                    "Directory in which to create one subdirectory per service, with the files that"
                            + " it reads")
    @Nullable Path keys;

    @Option(
            names = "--secrets",
            description =
                    "Store everything in Secrets of the cluster that runs this Pod, with this name"
                            + " prefix: NAME-pki, and NAME-SERVICE-keys for each service")
    @Nullable String secrets;

    @Option(
            names = "--signer",
            description = "Also write the keys of a controller that signs certificates of nodes")
    boolean signer;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var agents =
                nodes.stream().map(name -> new CertificateSubjects.Node(name, List.of())).toList();
        var subjects =
                new CertificateSubjects(server, internalServer, hosts, serviceAddress, agents);
        if (secrets == null) {
            generate(subjects);
            return 0;
        }
        if (keys == null) {
            throw new UserException("--secrets requires --keys");
        }
        try (var client = NameValidatingClient.of(KubernetesClientFactory.builder().build())) {
            var stored = new PkiSecretStore(client, secrets);
            stored.restore(out);
            generate(subjects);
            var identity = new DataDirectoryLayout(out).storeId();
            if (StoreIdentity.read(identity) == null) {
                stored.save(out, keys); // the gateways wait for their keys
                awaitStore().write(identity);
            }
            DurableFiles.write(
                    keys.resolve("gateway").resolve(StoreIdentity.FILE),
                    FileLimit.SETTINGS.readString(identity));
            stored.save(out, keys);
        }
        return 0;
    }

    /** Gateways in Pods keep no files, so their Secret must tell them which store is theirs. */
    private StoreIdentity awaitStore() throws InterruptedException {
        var deadline = Deadline.in(STORE_TIMEOUT);
        try (var client =
                ApiClientFactory.client(
                        new DataDirectoryLayout(out).kubeconfig(), internalServer)) {
            do {
                try {
                    var namespace = client.namespaces().withName("kube-system").get();
                    if (namespace != null) {
                        return new StoreIdentity(namespace.getMetadata().getUid(), 0, "");
                    }
                } catch (KubernetesClientException starting) {
                    // The deadline reports it.
                }
            } while (deadline.pause(POLL_INTERVAL));
        }
        throw new StartupException(
                "%s is not ready after %d minutes"
                        .formatted(internalServer, STORE_TIMEOUT.toMinutes()),
                null);
    }

    private void generate(CertificateSubjects subjects) throws IOException {
        var pki = new ClusterPki(out, Clock.systemUTC());
        pki.ensure(subjects);
        if (keys != null) {
            new ComponentKeyDistributor(pki).distribute(keys, nodes, signer);
        }
    }
}
