package dev.kaptan.cli.neighbours;

import dev.kaptan.network.proxy.DirectPrivilegedHostAccess;
import dev.kaptan.network.proxy.PrivilegedHostAccess;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Applies rules in an empty network namespace, so that the kernel validates them. If no namespace
 * can be created, every rule is accepted.
 */
final class NetnsHostAccess implements PrivilegedHostAccess, AutoCloseable {

    private final DirectPrivilegedHostAccess commands = new DirectPrivilegedHostAccess();
    private final String name = "kaptan-odd-" + ProcessHandle.current().pid();
    private final boolean real =
            commands.run(List.of("nft", "--version"))
                    && commands.run(List.of("ip", "netns", "add", name));
    private final ConcurrentLinkedQueue<String> accepted = new ConcurrentLinkedQueue<>();

    NetnsHostAccess() throws InterruptedException {
        run(List.of("ip", "link", "set", "lo", "up"));
    }

    @Override
    public String runNft(String script) throws IOException, InterruptedException {
        if (real) {
            var file = Files.createTempFile("kaptan-odd", ".nft");
            try {
                Files.writeString(file, script, StandardCharsets.UTF_8);
                nft(file);
            } finally {
                Files.delete(file);
            }
        }
        accepted.add(script);
        return "";
    }

    private void nft(Path file) throws IOException, InterruptedException {
        var process =
                new ProcessBuilder(inside(List.of("nft", "-f", file.toString())))
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(output);
        }
    }

    private List<String> inside(List<String> command) {
        var args = new ArrayList<>(List.of("ip", "netns", "exec", name));
        args.addAll(command);
        return args;
    }

    @Override
    public String output(List<String> command) throws InterruptedException {
        return real ? commands.output(inside(command)) : "";
    }

    /** The test must not change this host's kernel settings. */
    @Override
    public void setKernelFlag(Path file, boolean on) {}

    /** Returns the transactions that the kernel has accepted. */
    List<String> scripts() {
        return List.copyOf(accepted);
    }

    boolean hasRuleFor(String address) {
        return accepted.stream().anyMatch(script -> script.contains(address + " . tcp . 80 "));
    }

    @Override
    public void close() throws InterruptedException {
        if (real) {
            commands.run(List.of("ip", "netns", "delete", name));
        }
    }
}
