package dev.kaptan.observation.process;

import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.service.Cleanups;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Starts programs that find no cluster but the one that they are given, and that do not outlive
 * this object. Thread-safe.
 */
public final class ClientProcesses implements AutoCloseable {

    private final Cleanups cleanups = new Cleanups();
    private final ApiEndpoint endpoint;

    /**
     * @param onlyGoClients whether all programs use client-go, as Helm and kubectl do
     */
    public ClientProcesses(boolean onlyGoClients) {
        endpoint = cleanups.own(new ApiEndpoint(onlyGoClients));
    }

    /** A program that has been started. Closing kills it with its descendants. */
    public static final class Client implements AutoCloseable {
        private final ProcessTree tree;
        private final CompletableFuture<Integer> exit;
        private final OutputTail output;
        private final Cleanups end;

        private Client(ProcessTree tree, OutputTail output, Cleanups end) {
            this.tree = tree;
            this.output = output;
            this.end = end;
            exit = tree.onExit();
        }

        /** Returns the exit code, or null while it runs. */
        public @Nullable Integer exitCode() {
            return exit.isDone() ? exit.join() : null;
        }

        /** Returns whether it uses a CPU or waits for one. */
        public boolean isBusy() {
            return tree.isBusy();
        }

        /** Returns the end of its standard output and error. */
        public String output() {
            return output.text();
        }

        @Override
        public void close() {
            end.close();
        }
    }

    /** Returns the port on which the programs reach their cluster. */
    public int port() {
        return endpoint.port();
    }

    /**
     * Starts a program.
     *
     * @param cluster serves its requests; null gives it an empty kubeconfig
     * @param namespace that of its kubeconfig
     */
    public Client start(
            List<String> command,
            Map<String, String> variables,
            @Nullable RequestHandler cluster,
            String namespace)
            throws IOException {
        var end = cleanups.own(new Cleanups());
        try {
            var kubeconfig = cluster == null ? "" : endpoint.kubeconfig(cluster, namespace, end);
            var output = new OutputTail();
            return new Client(
                    end.own(new Sandbox()).start(command, variables, kubeconfig, output),
                    output,
                    end);
        } catch (IOException | RuntimeException e) {
            end.close();
            throw e;
        }
    }

    @Override
    public void close() {
        cleanups.close();
    }
}
