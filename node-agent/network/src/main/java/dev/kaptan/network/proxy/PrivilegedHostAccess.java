package dev.kaptan.network.proxy;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The proxy's operations on the host, which require root and the host's network namespace. */
public interface PrivilegedHostAccess {

    /**
     * Runs an nft script atomically.
     *
     * @return its output, possibly truncated to the first MiB
     * @throws IOException with a one-line reason if the script fails
     */
    String runNft(String script) throws IOException, InterruptedException;

    /** Runs a host command. Returns its output, or null if it fails. */
    @Nullable String output(List<String> command) throws InterruptedException;

    /** Runs a host command and returns whether it succeeded. */
    default boolean run(List<String> command) throws InterruptedException {
        return output(command) != null;
    }

    /** Like {@link #run}, but the processes that the command leaves behind outlive this one. */
    default boolean runDetached(String owner, List<String> command) throws InterruptedException {
        return run(command);
    }

    /** Removes whatever {@link #runDetached} has needed for an owner. Returns whether it could. */
    default boolean endDetached(String owner) {
        return true;
    }

    /** Writes 1 or 0 to a file under {@code /proc/sys} or {@code /sys}. */
    void setKernelFlag(Path file, boolean on) throws IOException, InterruptedException;
}
