package dev.kaptan.exploration.process;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.memory.RealNodes;
import dev.kaptan.exploration.judge.RunSettings;
import dev.kaptan.exploration.manifest.OperatorInstaller;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.run.Testbed;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.process.ApiEndpoint;
import dev.kaptan.observation.process.ProcessTree;
import dev.kaptan.observation.process.Sandbox;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The testbeds of an operator that is a program. Thread-safe. */
public final class ProcessTestbeds implements Supplier<Testbed>, AutoCloseable {
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    final OperatorProgram program;
    final RunSettings settings;
    final OperatorManifests manifests;
    final ApiEndpoint endpoint;
    final Namespaces namespaces;
    final Map<String, String> webhookFiles;
    final @Nullable RealNodes realNodes;
    private final IntFunction<TestCluster> clusters;
    private final ExecutorService background =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("kaptan-testbeds").factory());
    private final Cleanups cleanups = new Cleanups();
    private final Deque<Lane> idle = new ConcurrentLinkedDeque<>();
    private final RunLimiter limiter = RunLimiter.ofThisHost();
    private final List<String> limitations = new ArrayList<>();

    /** While runs are sequential, the next cluster is prepared during each. */
    private volatile @Nullable CompletableFuture<TestCluster> next;

    /** Once a run has needed the controllers, they start with each cluster, ahead of its run. */
    private volatile boolean componentsNeeded;

    private final Set<Integer> seenPorts = new HashSet<>();
    private volatile boolean fixedPorts;
    private Set<String> watches = Set.of();

    /**
     * @param clusters starts a cluster that advertises the given port
     * @param realNodes those of the clusters, which then exist one after the other; null if their
     *     nodes are simulated
     * @throws UserException if the webhook port is in use, or a certificate would replace a file
     */
    public ProcessTestbeds(
            OperatorProgram program,
            OperatorManifests manifests,
            RunSettings settings,
            IntFunction<TestCluster> clusters,
            @Nullable RealNodes realNodes)
            throws IOException {
        this.realNodes = realNodes;
        this.program = program;
        this.manifests = manifests;
        this.settings = settings;
        this.clusters = clusters;
        if (manifests.hasWebhooks() && OperatorProcess.isListening(program.webhookPort())) {
            throw new UserException(
                    "the webhook port %d is in use; stop the program that listens there"
                            .formatted(program.webhookPort()));
        }
        try {
            endpoint = cleanups.own(new ApiEndpoint(false));
            webhookFiles = endpoint.webhookFiles();
            writeCertificate(program.certificateDirectory());
            var first = newLane(null);
            idle.add(first);
            if (realNodes == null) {
                next = CompletableFuture.supplyAsync(() -> prepare(first), background);
            }
            namespaces = new Namespaces(first.operator());
            if (realNodes != null && !namespaces.areAvailable()) {
                throw new UserException(
                        "the operator cannot use the cluster's DNS, because this host allows no"
                                + " mount namespace");
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void writeCertificate(@Nullable Path directory) throws IOException {
        if (directory == null) {
            return;
        }
        Files.createDirectories(directory);
        for (var file : webhookFiles.entrySet()) {
            var target = directory.resolve(file.getKey());
            if (Files.exists(target)) {
                throw new UserException(
                        target + " exists; move it away, or choose another --webhook-cert-dir");
            }
            cleanups.add(() -> Files.deleteIfExists(target));
            DurableFiles.write(target, file.getValue(), DurableFiles.Mode.PRIVATE);
        }
    }

    private Lane newLane(Namespaces.@Nullable Network network) throws IOException {
        var url =
                "https://127.0.0.1:"
                        + (network == null ? program.webhookPort() : network.webhookPort());
        return new Lane(
                cleanups.own(new Sandbox()),
                cleanups.own(new Sandbox()),
                network,
                new OperatorInstaller(manifests, url, endpoint.authorityPem()));
    }

    /**
     * Lets as many runs take place at once as the user and the host allow, given the ports that the
     * operator has used so far. No testbed may be open.
     *
     * @return their number
     */
    public synchronized int allowParallelRuns() throws IOException {
        if (program.jobs() == 1) {
            return 1;
        }
        var lanes = new ArrayList<Lane>();
        while (lanes.size() < program.jobs()) {
            Namespaces.Network network;
            try {
                network =
                        fixedPorts || manifests.hasWebhooks()
                                ? cleanups.own(
                                        namespaces.newNetwork(
                                                endpoint.port(), program.webhookPort(), seenPorts))
                                : null;
            } catch (IOException unavailable) {
                limitations.add(
                        "Runs were sequential, because the operator may listen on a fixed port."
                            + " Parallel ones need network namespaces and pasta (package passt): "
                                + unavailable.getMessage());
                return 1;
            }
            lanes.add(newLane(network));
        }
        discardNext();
        idle.clear();
        idle.addAll(lanes);
        return lanes.size();
    }

    private void discardNext() {
        var prepared = next;
        next = null;
        if (prepared != null) {
            var unused = prepared.thenAccept(TestCluster::close);
        }
    }

    /** Returns what this host has not allowed. */
    public List<String> limitations() {
        return List.copyOf(limitations);
    }

    /** Returns what an operator that does not work may be missing. */
    public List<String> hints() {
        var hints = new ArrayList<String>();
        var deployment = manifests.deployment();
        if (deployment == null) {
            hints.add(
                    "If it needs arguments, variables or its own Pod, name its Deployment with"
                            + " --deployment.");
        } else if (!deployment.arguments().isEmpty()
                && program.with(deployment.arguments()).equals(program.command())) {
            hints.add(
                    "It did not get the arguments of its Deployment; write "
                            + OperatorProgram.ARGUMENTS
                            + " where they belong.");
        }
        hints.add("If it needs further objects, add them with --setup.");
        if (!namespaces.areAvailable()) {
            hints.add(
                    "It did not get its volumes and the files in "
                            + Namespaces.SERVICE_ACCOUNT
                            + ", because this host allows no mount namespace.");
        }
        return hints;
    }

    /** Returns the watches that the operator had opened when it first finished starting. */
    synchronized Set<String> watches() {
        return watches;
    }

    /** Later starts keep only the watches that they have in common. */
    synchronized void learnWatches(Set<String> opened) {
        watches =
                watches.isEmpty()
                        ? opened
                        : watches.stream().filter(opened::contains).collect(Collectors.toSet());
    }

    /** A port is fixed if Linux would not choose it, or if two lives of the operator have it. */
    synchronized void learnPorts(ProcessTree operator) {
        if (next != null) {
            var ports = operator.ports();
            fixedPorts |= ports == null;
            for (int port : ports == null ? Set.<Integer>of() : ports) {
                fixedPorts |= !seenPorts.add(port) || port < FIRST_EPHEMERAL_PORT;
            }
        }
    }

    /** On an overloaded host, the operator's Pod has in rare cases been gone after its creation. */
    private TestCluster prepare(Lane lane) {
        try {
            return prepareOnce(lane);
        } catch (ApiException failure) {
            if (failure.code() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw failure;
            }
            return prepareOnce(lane);
        }
    }

    private TestCluster prepareOnce(Lane lane) {
        var cluster = clusters.apply(endpoint.port());
        try {
            cluster.enableComponents();
            lane.installer().install(cluster);
            if (componentsNeeded || realNodes != null) {
                cluster.awaitComponents();
            }
            cluster.store().startRecording();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /**
     * Must not be called for more testbeds at once than are allowed.
     *
     * @throws UserException if the API server rejects a manifest
     */
    @Override
    public Testbed get() {
        try {
            limiter.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the exploration was stopped");
        }
        var lane = idle.remove();
        var end = new Cleanups();
        end.add(limiter::release);
        end.add(() -> idle.add(lane));
        try {
            var cluster = nextCluster(lane);
            end.add(() -> {
                componentsNeeded |= cluster.hasComponents();
                if (realNodes == null) {
                    background.execute(cluster::close);
                } else {
                    cluster.close();
                }
            });
            return new ProcessTestbed(this, lane, cluster, end);
        } catch (IOException e) {
            end.close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
            end.close();
            throw e instanceof CompletionException && e.getCause() instanceof RuntimeException cause
                    ? cause
                    : e;
        }
    }

    private TestCluster nextCluster(Lane lane) {
        var prepared = next;
        if (prepared == null) {
            return prepare(lane);
        }
        var cluster = prepared.join();
        next = CompletableFuture.supplyAsync(() -> prepare(lane), background);
        return cluster;
    }

    @Override
    public void close() {
        try (cleanups;
                background) {
            discardNext();
        }
    }
}
