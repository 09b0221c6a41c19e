package dev.kaptan.cli.command.hosts;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Maintains the keys that a cluster never replaces by itself. */
@Command(
        name = "certificates",
        description = {
            "Renew the certificate authorities, or recreate lost keys.",
            "Renewal keeps the keys, so that all issued certificates stay valid. The other"
                    + " certificates are renewed automatically."
        },
        footer = {"  kaptan certificates renew", "  kaptan certificates recreate"})
@ClusterAccess(ClusterAccess.Need.NODES)
public final class CertificatesCommand implements Callable<Integer> {

    enum Action {
        RENEW,
        RECREATE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            paramLabel = "renew|recreate",
            description =
                    "Extend the CAs by ten years, or create the CAs, service account key and"
                            + " encryption key that are missing")
    private Action action = Action.RENEW;

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException {
        var cluster = selector.cluster();
        cluster.requireNotJoined("has the keys");
        if (!cluster.layout().hasStore()) {
            cluster.require(cluster.layout().pki());
        }
        switch (action) {
            case RENEW -> renew(cluster);
            case RECREATE -> recreate(cluster);
        }
        return 0;
    }

    private static void renew(ClusterHandle cluster) throws IOException {
        new ClusterRootKeys(cluster.directory()).renewAuthorities(Instant.now());
        System.out.printf(
                "Renewed the CAs for ten years. The next start uses them and updates the"
                        + " kubeconfig. Copies of the kubeconfig and joined nodes need the new %s"
                        + " before the old one expires.%n",
                cluster.layout().caCertificate());
    }

    private static void recreate(ClusterHandle cluster) throws IOException {
        cluster.requireStopped();
        ControlPlaneConfig.requireSingleNode(
                cluster.directory(), "copy the missing files from another control plane node");
        var created = new ClusterRootKeys(cluster.directory()).createMissing(Instant.now(), true);
        created.forEach(file -> System.out.println("Created " + file + "."));
        if (created.isEmpty()) {
            System.out.println("No key is missing.");
        }
    }
}
