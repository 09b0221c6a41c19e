package dev.kaptan.cli.command;

import dev.kaptan.cli.api.ApiClients;
import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.ServiceCidrAllocator;
import dev.kaptan.cli.config.ServiceNetwork;
import dev.kaptan.cli.engine.EngineSelector;
import dev.kaptan.cli.join.BootstrapResources;
import dev.kaptan.cli.join.CaCertHash;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.members.StoreMembershipClient;
import dev.kaptan.cli.pki.ControlPlaneKeys;
import dev.kaptan.cli.store.StoreEndpointsFile;
import dev.kaptan.client.meta.GoDuration;
import dev.kaptan.service.bootstrap.BootstrapToken;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;

/** Makes tokens by which other machines join a running cluster. */
@Command(name = "token", description = "Makes tokens by which other machines join")
public final class TokenCommand {

    /** Where the machine of the leading controllers has died, others take over first. */
    private static final Duration SIGNATURE = Duration.ofSeconds(60);

    private static final Duration PAUSE = Duration.ofMillis(100);

    @Command(name = "create", description = "Prints the command that joins another machine")
    int create(
            @Option(names = "--data-dir", required = true) Path dataDirectory,
            @Option(
                            names = "--ttl",
                            description =
                                    "How long the token holds, such as 30m; by default 24h, and 2h"
                                            + " for a control plane")
                    @Nullable String life,
            @Option(
                            names = "--control-plane",
                            description = "The other machine serves the cluster, too")
                    boolean controlPlane)
            throws IOException, InterruptedException {
        var lasting = life == null ? life(controlPlane) : GoDuration.parse(life);
        if (lasting.isZero()) {
            throw new IllegalArgumentException("--ttl must be longer than nothing, such as 24h");
        }
        try (var client = ApiClients.client(dataDirectory.resolve("kubeconfig"))) {
            var plane = ControlPlaneConfig.read(dataDirectory);
            var server = plane == null ? advertised(client) : plane.address() + ":" + plane.port();
            var ca = Files.readString(dataDirectory.resolve("pki/ca.crt"));
            var objects = new BootstrapResources(client);
            objects.open(
                    "https://" + server,
                    ca,
                    plane == null
                            ? EngineSelector.toRemove(dataDirectory, null).podRange().toString()
                            : plane.podRange(),
                    services(dataDirectory).services().toString());
            var token = objects.create(lasting, Instant.now(), new SecureRandom());
            var more = controlPlane ? share(dataDirectory, objects, token) : "";
            awaitSignature(client, token);
            System.out.printf(
                    "./kaptan join %s --token %s --discovery-token-ca-cert-hash %s%s%n",
                    server, token.text(), CaCertHash.of(ca).text(), more);
        }
        return 0;
    }

    /** As kubeadm has them: keys of the whole cluster are not on offer for a day. */
    private static Duration life(boolean controlPlane) {
        return Duration.ofHours(controlPlane ? 2 : 24);
    }

    /**
     * Puts the cluster's keys, encrypted, where the token can read them.
     *
     * @return what the command for the other machine says more
     */
    private static String share(Path dataDirectory, BootstrapResources objects, BootstrapToken token)
            throws IOException {
        var plane = ControlPlaneConfig.read(dataDirectory);
        if (plane == null) {
            throw new IllegalArgumentException(
                    "this machine serves the cluster alone: ./kaptan token create --control-plane"
                            + " needs it to run");
        }
        var random = new SecureRandom();
        var key = ControlPlaneKeys.newKey(random);
        try (var store = new StoreMembershipClient(new StoreEndpointsFile(dataDirectory).read())) {
            var members =
                    store.list().stream().flatMap(each -> each.clientUrls().stream()).toList();
            objects.share(
                    token,
                    ControlPlaneKeys.read(dataDirectory).seal(key, random),
                    plane.storeToken(),
                    members);
        }
        var port = plane.port() == ClusterOptions.DEFAULT_PORT ? "" : " --port " + plane.port();
        return " --control-plane --certificate-key " + key + port;
    }

    private static ServiceNetwork services(Path dataDirectory) throws IOException {
        @Nullable ServiceNetwork written = ServiceCidrAllocator.of(dataDirectory).written();
        return written == null ? ServiceNetwork.USUAL : written;
    }

    /** Host and port at which the Service {@code kubernetes} leads to the API server. */
    private static String advertised(KubernetesClient client) {
        var endpoints = client.endpoints().inNamespace("default").withName("kubernetes").get();
        var subset = endpoints.getSubsets().getFirst();
        var address = subset.getAddresses().getFirst().getIp();
        if (address.startsWith("127.")) {
            throw new IllegalArgumentException(
                    "no other machine reaches this cluster: start it again with ./kaptan up"
                            + " --apiserver-advertise-address and this machine's address in your"
                            + " network");
        }
        return address + ":" + subset.getPorts().getFirst().getPort();
    }

    /** The command is to work at once. */
    private static void awaitSignature(KubernetesClient client, BootstrapToken token)
            throws InterruptedException {
        long end = System.nanoTime() + SIGNATURE.toNanos();
        while (System.nanoTime() < end) {
            var info =
                    client.configMaps().inNamespace("kube-public").withName("cluster-info").get();
            if (info.getData().containsKey(BootstrapToken.SIGNATURE_PREFIX + token.id())) {
                return;
            }
            Thread.sleep(PAUSE);
        }
        throw new IllegalStateException(
                "the cluster's controllers do not sign the new token: ./kaptan logs says why");
    }
}
