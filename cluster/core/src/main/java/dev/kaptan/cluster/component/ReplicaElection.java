package dev.kaptan.cluster.component;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.client.election.LeaderElectionSettings;
import dev.kaptan.client.election.LeaderElector;
import dev.kaptan.client.election.LeaseClient;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.MonotonicClock;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/**
 * Elects the one replica of an application that runs the controllers, the scheduler and the
 * simulated nodes. All replicas serve the API (ADR 135).
 */
public final class ReplicaElection implements Component {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaElection.class);
    private static final String NAMESPACE = "kube-system";
    private static final String LEASE = "kaptan-replicas";
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final LeaderElector elector;
    private final CountDownLatch attempted = new CountDownLatch(1);

    /**
     * @param client must not pass through {@link #fence}
     */
    public ReplicaElection(KubernetesClient client, InstantSource clock) {
        this.client = client;
        elector =
                new LeaderElector(
                        LeaderElectionSettings.upstream(
                                NAMESPACE, LEASE, UUID.randomUUID().toString()),
                        LeaseClient.over(client, NAMESPACE, LEASE),
                        new LeaderElector.Listener() {},
                        clock,
                        new MonotonicClock(),
                        pause -> {
                            attempted.countDown();
                            Thread.sleep(pause);
                        });
    }

    @Override
    public String name() {
        return "leader-election";
    }

    @Override
    public Status start(Cleanups stop) throws InterruptedException {
        try {
            createLease();
            startUntilStopped(name(), elector, stop);
            attempted.await();
            return Status.READY;
        } finally {
            attempted.countDown();
        }
    }

    /** The elector would retry silently if, for example, an admission plugin rejected the Lease. */
    private void createLease() {
        var lease =
                new LeaseBuilder()
                        .withNewMetadata()
                        .withName(LEASE)
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .build();
        try {
            client.resource(lease).inNamespace(NAMESPACE).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /**
     * Serves a component's request. It rejects writes from the moment at which the Lease may have
     * expired, because the component stops only later.
     */
    public ApiResponse fence(ApiRequest request, Supplier<ApiResponse> next) {
        if (!request.method().equals("GET") && !elector.holdsLease()) {
            throw ApiException.serviceUnavailable("this replica is not the leader");
        }
        return next.get();
    }

    /** Returns a component that runs the given one while this replica leads. A standby is ready. */
    public Component onLeader(Component component) {
        return new Component() {
            @Override
            public String name() {
                return component.name();
            }

            @Override
            public Status start(Cleanups stop) throws InterruptedException {
                attempted.await();
                var terms = stop.own(new ComponentManager(List.of(component)));
                sync(terms);
                startUntilStopped(name(), () -> follow(terms), stop);
                return new Status(
                        () -> !elector.holdsLease() || terms.unready().isEmpty(), terms::busy);
            }
        };
    }

    private void sync(ComponentManager terms) {
        if (elector.holdsLease()) {
            terms.start(terms.names());
        } else {
            terms.stop(terms.names());
        }
    }

    private void follow(ComponentManager terms) {
        while (true) {
            try {
                Thread.sleep(CHECK_INTERVAL);
                sync(terms);
            } catch (StartupException e) {
                LOG.warn("{}; retrying", e.getMessage());
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    private static void startUntilStopped(String name, Runnable loop, Cleanups stop) {
        var thread = BlockingIoThreads.builder().name(name).start(loop);
        stop.add(() -> {
            thread.interrupt();
            thread.join(STOP_TIMEOUT);
        });
    }
}
