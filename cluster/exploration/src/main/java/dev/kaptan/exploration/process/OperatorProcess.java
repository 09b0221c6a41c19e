package dev.kaptan.exploration.process;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.run.OperatorInstance;
import dev.kaptan.exploration.run.RunFailure;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** One life of an operator that is a program. */
final class OperatorProcess implements OperatorInstance {

    /**
     * A program that computes may take this many timeouts to start, as when it is compiled first.
     */
    private static final int MAX_START_TIMEOUTS = 30;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private final ProcessTestbeds shared;
    private final RequestHandler handler;
    private final OutputTail output;
    private final Set<String> requested = ConcurrentHashMap.newKeySet();
    private volatile long progressAt;
    private @Nullable ProcessTree tree;
    private volatile boolean killed;

    OperatorProcess(ProcessTestbeds shared, RequestHandler handler, OutputTail output) {
        this.shared = shared;
        this.handler = handler;
        this.output = output;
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
        long startedAt = System.nanoTime();
        progressAt = startedAt;
        var settings = shared.settings;
        while (!killed && !exit.isDone() && !isReady()) {
            if (started.isBusy()) {
                progressAt = System.nanoTime();
            }
            if (System.nanoTime() - progressAt
                            > settings.timeout().plus(settings.longQuietPeriod()).toNanos()
                    || System.nanoTime() - startedAt
                            > settings.timeout().multipliedBy(MAX_START_TIMEOUTS).toNanos()) {
                throw new RunFailure(RunFailure.Reason.DOES_NOT_START, whyNotReady());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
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
            tree =
                    shared.operatorSandbox.start(
                            shared.program.command(), shared.kubeconfig(this::handle), output);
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
                progressAt = System.nanoTime();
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
                && (watching || System.nanoTime() - progressAt > silence.toNanos())
                && (!shared.hasWebhooks() || isListening(shared.program.webhookPort()));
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
        return shared.hasWebhooks() && !isListening(shared.program.webhookPort())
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
            shared.operatorSandbox.kill(tree);
        }
    }

    @Override
    public void close() {
        kill();
    }
}
