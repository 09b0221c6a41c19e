package dev.kaptan.exploration.process;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.run.OperatorInstance;
import dev.kaptan.observation.cluster.Poller;
import dev.kaptan.observation.process.ProcessTree;
import dev.kaptan.service.MonotonicClock;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** One life of an operator that is a program. */
final class OperatorProcess implements OperatorInstance {

    /**
     * A program that computes may take this many timeouts to start, as when it is compiled first.
     */
    private static final int MAX_START_TIMEOUTS = 30;

    private final ProcessTestbed testbed;
    private final ProcessTestbeds shared;
    private final RequestHandler handler;

    private final Set<String> requested = ConcurrentHashMap.newKeySet();
    private final Poller poller = new Poller(new MonotonicClock());
    private volatile Instant progressAt = poller.instant();
    private @Nullable ProcessTree tree;
    private volatile boolean killed;

    OperatorProcess(ProcessTestbed testbed, RequestHandler handler) {
        this.testbed = testbed;
        shared = testbed.shared;
        this.handler = handler;
    }

    @Override
    public void start(Consumer<RunFailure> exited) {
        var started = launch();
        var exit =
                started.onExit()
                        .thenApply(code ->
                                new RunFailure(
                                        RunFailure.Reason.EXITS,
                                        "The operator exited with code %d%s."
                                                .formatted(
                                                        code,
                                                        requested.isEmpty()
                                                                ? " before its first request"
                                                                : "")));
        var startedAt = poller.instant();
        progressAt = startedAt;
        var settings = shared.settings;
        while (!killed && !exit.isDone() && !isReady()) {

            if (hasPassed(settings.quietPeriod(), progressAt) && started.isBusy()) {
                progressAt = poller.instant();
            }
            if (hasPassed(settings.timeout().plus(settings.longQuietPeriod()), progressAt)
                    || hasPassed(settings.timeout().multipliedBy(MAX_START_TIMEOUTS), startedAt)) {
                throw new RunFailure(RunFailure.Reason.DOES_NOT_START, whyNotReady());
            }
            try {
                poller.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("the exploration was stopped");
            }
        }
        if (exit.isDone()) {
            throw exit.join();
        }
        if (!killed) {
            shared.learnWatches(
                    requested.stream()
                            .filter(each -> each.startsWith("watch "))
                            .collect(Collectors.toSet()));
        }
        var unused =
                exit.thenAccept(failure -> {
                    if (!killed) {
                        exited.accept(failure);
                    }
                });
    }

    private synchronized ProcessTree launch() {
        try {
            if (killed) {
                throw new IOException("it was killed");
            }
            tree = testbed.launch(this::handle);
            return tree;
        } catch (IOException e) {
            throw new RunFailure(
                    RunFailure.Reason.DOES_NOT_START,
                    "The operator did not start: " + e.getMessage(),
                    e);
        }
    }

    private void handle(Exchange exchange) throws IOException {
        try {
            var info = exchange.context().info();
            if (requested.add(info.verb() + " " + info.resource() + "." + info.apiGroup())) {
                progressAt = poller.instant();
            }
        } catch (ApiException malformed) {
            // The handler responds with the error.
        }
        handler.handle(exchange);
    }

    /**
     * The first instance shows which watches the operator opens. The others need not be waited for.
     */
    private boolean isReady() {
        var watches = shared.watches();
        boolean watching = !watches.isEmpty() && requested.containsAll(watches);
        // An operator that is idle before its first watch may be waiting for a leader election.
        var silence =
                requested.stream()
                                .anyMatch(each ->
                                        each.startsWith("watch ") || each.startsWith("list "))
                        ? shared.settings.longQuietPeriod()
                        : shared.settings.timeout();
        return !requested.isEmpty()
                && (watching || hasPassed(silence, progressAt))
                && !lacksWebhookServer();
    }

    private boolean hasPassed(Duration period, Instant since) {
        return poller.instant().isAfter(since.plus(period));
    }

    /** A port that pasta forwards accepts connections even if nothing listens behind it. */
    private boolean lacksWebhookServer() {
        var network = testbed.lane.network();
        int port = shared.program.webhookPort();
        // A test may use any version of a CRD.
        return (shared.program.test() == null
                        ? shared.manifests.needsWebhooks()
                        : shared.manifests.hasWebhooks())
                && !(network == null
                        ? isListening(port)
                        : network.holder().portsInNamespace().contains(port));
    }

    static boolean isListening(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    private String whyNotReady() {
        if (requested.isEmpty()) {
            return "The operator never connected. It must use the kubeconfig that KUBECONFIG names;"
                    + " in its arguments, {kubeconfig} stands for that file.";
        }
        return lacksWebhookServer()
                ? "The operator serves no webhooks on 127.0.0.1:%d. Set --webhook-port, or leave out --webhooks and the conversion of the CRDs."
                        .formatted(shared.program.webhookPort())
                : "The operator did not finish starting.";
    }

    @Override
    public synchronized boolean isBusy() {
        return tree != null && tree.isBusy();
    }

    @Override
    public synchronized void kill() {
        killed = true;
        if (tree != null) {
            shared.learnPorts(tree);
            testbed.lane.operator().kill(tree);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
