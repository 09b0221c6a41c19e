package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.process.Shell;
import dev.kaptan.network.proxy.HostAccess;
import static java.nio.charset.StandardCharsets.UTF_8;


import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A network namespace with rules of its own, which takes root. */
final class NetworkNamespaceHost implements HostAccess, AutoCloseable {

    private static final long PATIENCE_SECONDS = 300;

    private final String name;
    private final BlockingQueue<AppliedScript> changes = new LinkedBlockingQueue<>();

    /**
     * A script that the kernel has taken.
     *
     * @param begun by {@link System#nanoTime()}, as is {@code ended}
     */
    record AppliedScript(String script, long begun, long ended) {

        double seconds() {
            return (ended - begun) / 1e9;
        }
    }

    /** Ctrl-C leaves no namespace behind. */
    private final Thread interrupted = new Thread(this::delete);

    private NetworkNamespaceHost(String name) {
        this.name = name;
        Runtime.getRuntime().addShutdownHook(interrupted);
    }

    static NetworkNamespaceHost create(String name) throws IOException, InterruptedException {
        var unique = "kaptan-" + name + "-" + ProcessHandle.current().pid();
        Shell.run("ip", "netns", "add", unique);
        var host = new NetworkNamespaceHost(unique);
        host.sh("ip link set lo up");
        return host;
    }

    String name() {
        return name;
    }

    /** What runs a command within the namespace. */
    List<String> within(List<String> command) {
        var whole = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + name));
        whole.addAll(command);
        return whole;
    }

    /** Runs a shell's script within the namespace. */
    void sh(String script) throws IOException, InterruptedException {
        Shell.run(within(List.of("sh", "-ec", script)));
    }

    @Override
    public String changeRules(String script) throws IOException, InterruptedException {
        changes.add(load(script));
        return "";
    }

    /** The same, but not noted for {@link #await}. */
    AppliedScript load(String script) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        var nft =
                new ProcessBuilder(within(List.of("nft", "-f", "-")))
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

    /** The next change whose script has a word; those before it are forgotten. */
    AppliedScript await(String word) throws InterruptedException {
        while (true) {
            var change = changes.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (change == null) {
                throw new IllegalStateException("no rule has " + word);
            }
            if (change.script().contains(word)) {
                return change;
            }
        }
    }

    @Override
    public boolean run(List<String> command) throws InterruptedException {
        try {
            Shell.run(within(command));
            return true;
        } catch (IOException | IllegalStateException failed) {
            return false;
        }
    }

    /** The paths would be the machine's own. */
    @Override
    public void setSwitch(Path file, boolean on) {}

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(interrupted);
        delete();
    }

    private void delete() {
        try {
            Shell.run("ip", "netns", "delete", name);
        } catch (IOException | InterruptedException | IllegalStateException failed) {
            System.err.println(name + " is left: " + failed.getMessage());
        }
    }
}
