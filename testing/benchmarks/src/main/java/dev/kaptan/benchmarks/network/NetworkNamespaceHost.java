package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.process.LocalCommandRunner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A network namespace with its own nftables rules that acts as a host. Requires root. */
public final class NetworkNamespaceHost implements AutoCloseable {

    private final String name;

    /** Deletes the namespace on Ctrl-C. */
    private final Thread shutdownHook = new Thread(this::delete);

    private NetworkNamespaceHost(String name) {
        this.name = name;
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    public static NetworkNamespaceHost create(String name)
            throws IOException, InterruptedException {
        var unique = "kaptan-" + name + "-" + ProcessHandle.current().pid();
        LocalCommandRunner.run("ip", "netns", "add", unique);
        var host = new NetworkNamespaceHost(unique);
        host.sh("ip link set lo up");
        return host;
    }

    /** Wraps a command so that it runs inside the namespace. */
    public List<String> inNamespace(List<String> command) {
        var whole = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + name));
        whole.addAll(command);
        return whole;
    }

    /** Runs a shell script inside the namespace. */
    public void sh(String script) throws IOException, InterruptedException {
        LocalCommandRunner.run(inNamespace(List.of("sh", "-ec", script)));
    }

    /** Runs a command inside the namespace, and returns whether it succeeded. */
    public boolean run(List<String> command) throws InterruptedException {
        try {
            LocalCommandRunner.run(inNamespace(command));
            return true;
        } catch (IOException | IllegalStateException failed) {
            return false;
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
        delete();
    }

    private void delete() {
        try {
            LocalCommandRunner.run("ip", "netns", "delete", name);
        } catch (IOException | InterruptedException | IllegalStateException failed) {
            System.err.println(name + " was not deleted: " + failed.getMessage());
        }
    }
}
