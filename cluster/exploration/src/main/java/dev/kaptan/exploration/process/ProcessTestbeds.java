package dev.kaptan.exploration.process;

import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.server.exchange.StatusWriter;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.memory.HttpsEndpoint;
import dev.kaptan.cluster.pki.CertificateProfile;
import dev.kaptan.cluster.pki.PemEncoder;
import dev.kaptan.exploration.fault.Fault;
import dev.kaptan.exploration.manifest.OperatorInstaller;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.run.OperatorInstance;
import dev.kaptan.exploration.run.RunFailure;
import dev.kaptan.exploration.run.RunSettings;
import dev.kaptan.exploration.run.Testbed;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.Cleanups;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The testbeds of an operator that is a program. One HTTPS port serves all of them, and tells the
 * processes apart by their client certificates. The next cluster is prepared during each run.
 */
public final class ProcessTestbeds implements Supplier<Testbed>, AutoCloseable {

    final OperatorProgram program;
    final RunSettings settings;
    final Sandbox operatorSandbox;
    private final Sandbox testSandbox;
    private final OperatorManifests manifests;
    private final IntFunction<TestCluster> clusters;
    private final Consumer<TestCluster> beforeRun;
    private final Map<String, RequestHandler> clients = new ConcurrentHashMap<>();
    private final AtomicInteger certificates = new AtomicInteger();
    private final HttpsEndpoint endpoint;
    private final Map<String, String> webhookFiles;
    private final OperatorInstaller installer;
    private final ExecutorService background =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("kaptan-testbeds").factory());
    private final Cleanups cleanups = new Cleanups();
    private final Thread shutdownHook = new Thread(cleanups::close);
    private CompletableFuture<TestCluster> next;
    private int runs;

    /** Once a run has needed the controllers, they start with each cluster, ahead of its run. */
    private volatile boolean componentsNeeded;

    private volatile Set<String> watches = Set.of();

    /**
     * @param clusters starts a cluster that advertises the given port
     * @param beforeRun is called with each cluster when its run begins
     * @throws IllegalArgumentException if the webhook port is in use
     */
    public ProcessTestbeds(
            OperatorProgram program,
            OperatorManifests manifests,
            RunSettings settings,
            IntFunction<TestCluster> clusters,
            Consumer<TestCluster> beforeRun)
            throws IOException {
        this.program = program;
        this.manifests = manifests;
        this.settings = settings;
        this.clusters = clusters;
        this.beforeRun = beforeRun;
        if (hasWebhooks() && OperatorProcess.isListening(program.webhookPort())) {
            throw new IllegalArgumentException(
                    "the webhook port %d is in use; stop the program that listens there"
                            .formatted(program.webhookPort()));
        }
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        operatorSandbox = cleanups.own(new Sandbox(program.certificateDirectory()));
        testSandbox = cleanups.own(new Sandbox(null));
        endpoint = new HttpsEndpoint(0, verifier -> exchange -> route(verifier, exchange));
        var authority = PemEncoder.of(endpoint.authority().certificate());
        var serving =
                endpoint.authority()
                        .issue(
                                CertificateProfile.server(
                                        "webhook", List.of("localhost"), List.of("127.0.0.1")),
                                Instant.now());
        webhookFiles =
                Map.of(
                        "ca.crt",
                        authority,
                        "tls.crt",
                        PemEncoder.of(serving.certificate()),
                        "tls.key",
                        PemEncoder.of(serving.key()));
        installer =
                new OperatorInstaller(
                        manifests, "https://127.0.0.1:" + program.webhookPort(), authority);
        next = CompletableFuture.supplyAsync(this::prepare, background);
    }

    private void route(CertificateAuthenticator verifier, Exchange exchange) throws IOException {
        AuthenticatedUser client;
        try {
            client =
                    exchange.certificates().isEmpty()
                            ? null
                            : verifier.authenticate(exchange.certificates());
        } catch (CertificateException invalid) {
            client = null;
        }
        var handler = client == null ? null : clients.get(client.user().name());
        if (handler == null) {
            StatusWriter.write(ApiException.unauthorized(), exchange);
        } else {
            handler.handle(exchange);
        }
    }

    /** Returns a kubeconfig whose requests reach a handler until the run ends. */
    String kubeconfig(RequestHandler handler) {
        var name = "process-" + certificates.incrementAndGet();
        clients.put(name, handler);
        return endpoint.kubeconfig(CertificateProfile.client(name), manifests.namespace());
    }

    /** Returns the number of testbeds so far. */
    public int runs() {
        return runs;
    }

    boolean hasWebhooks() {
        return manifests.hasWebhooks();
    }

    /** Returns the watches that the operator had opened when it first finished starting. */
    Set<String> watches() {
        return watches;
    }

    /** Later starts keep only the watches that they have in common. */
    void learnWatches(Set<String> opened) {
        watches =
                watches.isEmpty()
                        ? opened
                        : watches.stream().filter(opened::contains).collect(Collectors.toSet());
    }

    private TestCluster prepare() {
        var cluster = clusters.apply(endpoint.port());
        try {
            cluster.enableComponents();
            installer.install(cluster);
            if (componentsNeeded) {
                cluster.nodes();
            }
            cluster.store().startRecording();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /**
     * @throws RunFailure if the API server rejects a manifest
     */
    @Override
    public Testbed get() {
        TestCluster cluster;
        try {
            operatorSandbox.reset(webhookFiles);
            testSandbox.reset(Map.of());
            cluster = next.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        next = CompletableFuture.supplyAsync(this::prepare, background);
        runs++;
        beforeRun.accept(cluster);
        return new ProcessTestbed(cluster);
    }

    private final class ProcessTestbed implements Testbed {

        private final TestCluster cluster;
        private final OutputTail output = new OutputTail();

        ProcessTestbed(TestCluster cluster) {
            this.cluster = cluster;
        }

        @Override
        public TestCluster cluster() {
            return cluster;
        }

        @Override
        public User operatorUser() {
            return manifests.roles().user();
        }

        @Override
        public OperatorInstance newOperator(Caller caller) {
            return new OperatorProcess(ProcessTestbeds.this, cluster.handler(caller), output);
        }

        @Override
        public void test(Runnable healthCheck) throws IOException, InterruptedException {
            var printed = new OutputTail();
            var command = List.of("sh", "-c", Objects.requireNonNull(program.test()));
            var tree =
                    testSandbox.start(
                            command,
                            kubeconfig(
                                    cluster.handler(
                                            Caller.administrator("test", Caller.Role.CLIENT))),
                            printed);
            try {
                var exit = tree.onExit();
                long end = System.nanoTime() + program.testTimeout().toNanos();
                while (!exit.isDone() && System.nanoTime() - end < 0) {
                    healthCheck.run();
                    Thread.sleep(5);
                }
                if (exit.getNow(-1) != 0) {
                    var what =
                            exit.isDone()
                                    ? "exited with code " + exit.join()
                                    : "did not end within "
                                            + GoDuration.format(program.testTimeout());
                    throw new RunFailure(
                            RunFailure.Reason.TEST_FAILS,
                            ("The test " + what + ".\n" + OutputTail.lastLines(printed.text()))
                                    .strip());
                }
            } finally {
                testSandbox.kill(tree);
            }
        }

        @Override
        public String diagnostics(@Nullable Fault fault, boolean failed) {
            return output.text();
        }

        @Override
        public void close() {
            componentsNeeded = cluster.hasComponents();
            clients.clear();
            background.execute(cluster::close);
        }
    }

    @Override
    public void close() {
        try (endpoint;
                background;
                cleanups) {
            var unused = next.thenAccept(TestCluster::close);
        }
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shuttingDown) {
            // The hook is running.
        }
    }
}
