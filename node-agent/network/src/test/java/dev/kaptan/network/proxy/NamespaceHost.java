package dev.kaptan.network.proxy;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A simulated host: a network namespace in which test threads create sockets (setns(2)). A socket
 * stays in the namespace where it was created.
 *
 * <p>Callers must be platform threads, and actions must not start virtual threads. Waking a virtual
 * thread can start a carrier thread, which would inherit the namespace and serve the whole JVM.
 */
public final class NamespaceHost implements AutoCloseable {

    private static final int O_RDONLY = 0;
    private static final int CLONE_NEWNET = 0x40000000;

    private final String name;
    private final TestFamily family;
    private final ExecutorService threads;

    public NamespaceHost(String name, int threads, TestFamily family)
            throws IOException, InterruptedException {
        this.name = name;
        this.family = family;
        run("ip", "netns", "add", name);
        this.threads =
                Executors.newFixedThreadPool(
                        threads,
                        task ->
                                Thread.ofPlatform()
                                        .daemon()
                                        .name(name)
                                        .unstarted(() -> {
                                            enter(name);
                                            task.run();
                                        }));
        sh("ip link set lo up; sysctl -qew net.ipv6.conf.default.accept_dad=0");
    }

    public static boolean canBeMade() throws InterruptedException {
        try {
            run("unshare", "--net", "sh", "-c", "ip link set lo up && nft list tables");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    TestFamily family() {
        return family;
    }

    public String name() {
        return name;
    }

    /** Runs an action inside the namespace. */
    public <T> T call(Callable<T> action) throws Exception {
        try {
            return threads.submit(action).get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /** Runs shell commands, one per line, inside the namespace, in its {@link TestFamily}. */
    public void sh(String script) throws IOException, InterruptedException {
        run("nsenter", "--net=/run/netns/" + name, "sh", "-ec", family.of(script));
    }

    /**
     * Runs a command. Its output only appears in the exception, and is not for parsing: {@code ip}
     * also prints errors about namespaces that other tests are creating or deleting.
     */
    private static void run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        var output = new String(process.getInputStream().readAllBytes());
        if (process.waitFor() != 0) {
            throw new IOException(List.of(command) + " failed: " + output);
        }
    }

    private static void enter(String name) {
        try (var arena = Arena.ofConfined()) {
            var path = arena.allocateFrom("/run/netns/" + name);
            int file = (int) function("open", ADDRESS, JAVA_INT).invokeExact(path, O_RDONLY);
            int result =
                    (int) function("setns", JAVA_INT, JAVA_INT).invokeExact(file, CLONE_NEWNET);
            int ignored = (int) function("close", JAVA_INT).invokeExact(file);
            if (result != 0) {
                throw new IllegalStateException("cannot enter " + name);
            }
        } catch (Throwable e) {
            throw new IllegalStateException("cannot enter " + name, e);
        }
    }

    private static MethodHandle function(String name, MemoryLayout... arguments) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, arguments));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        threads.shutdownNow();
        run("ip", "netns", "delete", name);
    }
}
