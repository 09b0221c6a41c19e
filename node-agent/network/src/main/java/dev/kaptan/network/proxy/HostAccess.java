package dev.kaptan.network.proxy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What the proxy does to its host, which takes root and the host's own network namespace. */
public interface HostAccess {

    /**
     * Carries out a script of nft's language as a whole or not at all.
     *
     * @return what its commands print; perhaps only the first MiB of it
     * @throws IOException with the reason in one line
     */
    String changeRules(String script) throws IOException, InterruptedException;

    /** Whether a program of the host runs and succeeds; its output is dropped. */
    boolean run(List<String> command) throws InterruptedException;

    /** Writes 1 or 0 into a file below {@code /proc/sys} or {@code /sys}. */
    void setSwitch(Path file, boolean on) throws IOException, InterruptedException;
}
