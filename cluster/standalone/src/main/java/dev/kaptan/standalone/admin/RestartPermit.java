package dev.kaptan.standalone.admin;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.helpers.KaptanVersion;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.join.JoinedNodeConfig;
import dev.kaptan.standalone.join.VersionSkew;
import dev.kaptan.standalone.pki.NodeCredentials;
import dev.kaptan.standalone.store.StoreEndpointsFile;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ClusterState;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreStatusReport;
import dev.kaptan.state.client.StoreStatusReport.MemberReport;
import dev.kaptan.state.client.StoreUnreachableException;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.function.Consumer;

/**
 * Permits this host to restart if its release fits the other nodes, no other control plane node is
 * restarting, and the store keeps its quorum. Control plane nodes exclude each other with a Lease,
 * so restarts that begin at the same time form a rolling upgrade.
 */
public final class RestartPermit implements AutoCloseable {

    private static final String NAMESPACE = "kube-system";
    private static final String LEASE = "kaptan-restart";
    private static final int LEASE_SECONDS = 300;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ClusterHandle cluster;
    private final Consumer<String> progress;

    /** This host's address while it holds the Lease. */
    private @Nullable String holder;

    public RestartPermit(ClusterHandle cluster, Consumer<String> progress) {
        this.cluster = cluster;
        this.progress = progress;
    }

    /**
     * Waits until this host may restart. A cluster on one host, or a host that is not running,
     * always may.
     *
     * @throws UserException with the reason if it may not
     */
    public void acquire() throws IOException, InterruptedException {
        var worker = JoinedNodeConfig.read(cluster.directory());
        var plane = ControlPlaneConfig.read(cluster.directory());
        var config = new ConfigFile(cluster.directory()).read();
        if ((worker == null
                        && plane == null
                        && !config.isSet(ClusterSetting.APISERVER_ADVERTISE_ADDRESS))
                || cluster.state().phase() != ClusterState.Phase.RUNNING) {
            return;
        }
        Path kubeconfig =
                worker == null
                        ? cluster.layout().kubeconfig()
                        : new NodeCredentials(cluster.directory(), worker.node()).kubeconfig();
        try (var client = ApiClientFactory.client(kubeconfig)) {
            requireCompatibleRelease(client, worker != null);
            if (plane != null) {
                awaitOtherNodes(client, plane.address());
            }
        }
    }

    private void requireCompatibleRelease(KubernetesClient client, boolean worker) {
        try {
            var problem =
                    new VersionSkew(KaptanVersion.CURRENT)
                            .upgradeProblem(client.nodes().list().getItems(), worker);
            if (problem != null) {
                throw refusal(problem);
            }
        } catch (KubernetesClientException e) {
            // A restart may be what repairs the API server or the connection to it.
            progress.accept("The versions of the nodes are not checked: " + FailureMessage.of(e));
        }
    }

    private void awaitOtherNodes(KubernetesClient client, String address)
            throws IOException, InterruptedException {
        var deadline = Deadline.in(TIMEOUT);
        var announced = "";
        while (true) {
            String problem;
            try {
                var other = members().size() == 1 ? null : lock(client, address);
                problem = other == null ? quorumProblem(members()) : other + " is restarting";
                if (other != null) {
                    deadline = Deadline.in(TIMEOUT); // its Lease expires
                }
            } catch (KubernetesClientException e) {
                problem =
                        e.getCode() == HttpURLConnection.HTTP_CONFLICT
                                ? "another control plane node is restarting"
                                : "the other control plane nodes cannot be checked: "
                                        + FailureMessage.of(e);
            } catch (StoreUnreachableException e) {
                problem = String.valueOf(e.getMessage());
            }
            if (problem == null) {
                return;
            }

            if (!problem.equals(announced)) {
                progress.accept("Waiting, because " + problem);
                announced = problem;
            }
            if (!deadline.pause(POLL_INTERVAL)) {
                throw refusal(problem);
            }
        }
    }

    private List<MemberReport> members() throws IOException {
        try (var store = StoreClient.of(new StoreEndpointsFile(cluster.directory()).read())) {
            return StoreStatusReport.of(store).members();
        }
    }

    /** One or two healthy members may restart, because waiting would not help them. */
    static @Nullable String quorumProblem(List<MemberReport> members) {
        var voters = members.stream().filter(each -> !each.role().equals("learner")).toList();
        var down = voters.stream().filter(each -> !each.problem().isEmpty()).toList();
        return down.isEmpty() || voters.size() - down.size() - 1 > voters.size() / 2
                ? null
                : "the store would lose its quorum while %s does not respond"
                        .formatted(
                                String.join(
                                        " and ", down.stream().map(MemberReport::name).toList()));
    }

    /** Takes the Lease and returns null, or returns the address of the node that holds it. */
    private @Nullable String lock(KubernetesClient client, String address) {
        var leases = client.leases().inNamespace(NAMESPACE);
        var now = ZonedDateTime.now(ZoneOffset.UTC);
        var found = leases.withName(LEASE).get();
        var spec = found == null ? null : found.getSpec();
        if (spec != null
                && !address.equals(spec.getHolderIdentity())
                && spec.getRenewTime() != null
                && spec.getRenewTime().plusSeconds(LEASE_SECONDS).isAfter(now)) {
            return spec.getHolderIdentity();
        }
        var lease =
                leases.resource(
                        new LeaseBuilder()
                                .withNewMetadata()
                                .withName(LEASE)
                                .withResourceVersion(
                                        found == null
                                                ? null
                                                : found.getMetadata().getResourceVersion())
                                .endMetadata()
                                .withNewSpec()
                                .withHolderIdentity(address)
                                .withLeaseDurationSeconds(LEASE_SECONDS)
                                .withRenewTime(now)
                                .endSpec()
                                .build());
        var _ = found == null ? lease.create() : lease.update();
        holder = address;
        return null;
    }

    private static UserException refusal(String problem) {
        return new UserException(problem + "; --force restarts anyway");
    }

    /** Lets the next node restart. If this node did not come back, its Lease expires instead. */
    @Override
    public void close() {
        if (holder == null) {
            return;
        }
        try (var client = ApiClientFactory.client(cluster.layout().kubeconfig())) {
            var lease = client.leases().inNamespace(NAMESPACE).withName(LEASE);
            var found = lease.get();
            if (found != null && holder.equals(found.getSpec().getHolderIdentity())) {
                lease.lockResourceVersion(found.getMetadata().getResourceVersion()).delete();
            }
        } catch (KubernetesClientException e) {
            progress.accept(
                    "Other control plane nodes cannot restart for %d minutes: %s"
                            .formatted(LEASE_SECONDS / 60, FailureMessage.of(e)));
        }
    }
}
