package dev.kaptan.benchmarks.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.network.proxy.PrivilegedHostAccess;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A network namespace with its own nftables rules that acts as a host. Requires root. */
public final class NetworkNamespaceHost implements PrivilegedHostAccess, AutoCloseable {

    private static final long TIMEOUT_SECONDS = 300;

    private final String name;
    private final BlockingQueue<AppliedScript> changes = new LinkedBlockingQueue<>();

    /**
     * An nftables script that the kernel has accepted. {@code begun} and {@code ended} are the
     * {@link System#nanoTime()} values before and after loading it.
     */
    record AppliedScript(String script, long begun, long ended) {

        double seconds() {
            return (ended - begun) / 1e9;
        }
    }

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

    String name() {
        return name;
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

    @Override
    public String runNft(String script) throws IOException, InterruptedException {
        changes.add(load(script));
        return "";
    }

    /** Loads an nftables script without recording it for {@link #await}. */
    AppliedScript load(String script) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        var nft =
                new ProcessBuilder(inNamespace(List.of("nft", "-f", "-")))
                        .redirectErrorStream(true)
                        .start();
        try (var input = nft.getOutputStream()) {
            input.write(script.getBytes(UTF_8));
        }
        var output = new String(nft.getInputStream().readAllBytes(), UTF_8);
        if (nft.waitFor() != 0) {
            throw new IOException(output.lines().findFirst().orElse("nft failed"));
        }
        return new AppliedScript(script, begun, System.nanoTime());
    }

    /** Waits for the next applied nftables script that contains the text, skipping others. */
    AppliedScript await(String text) throws InterruptedException {
        while (true) {
            var appliedScript = changes.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (appliedScript == null) {
                throw new IllegalStateException("no rule contains " + text);
            }
            if (appliedScript.script().contains(text)) {
                return appliedScript;
            }
        }
    }

    @Override
    public boolean run(List<String> command) throws InterruptedException {
        try {
            LocalCommandRunner.run(inNamespace(command));
            return true;
        } catch (IOException | IllegalStateException failed) {
            return false;
        }
    }

    /** Does nothing, so that the benchmark never changes the real host's kernel settings. */
    @Override
    public void setKernelFlag(Path file, boolean on) {}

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
