package dev.kaptan.standalone.platform;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The operations of the CLI that depend on the operating system. */
public interface Platform {

    /** Returns the platform that this process runs on. */
    static Platform current() {
        return "Linux".equals(System.getProperty("os.name"))
                ? new LinuxPlatform(Path.of("/proc"))
                : new BsdPlatform();
    }

    /** Returns whether this host's kernel can run Linux containers and nftables rules. */
    boolean isContainerHost();

    /** Returns the host name as a Linux kernel reports it; null on other systems. */
    default @Nullable String kernelHostName() {
        return null;
    }

    /** Whether this process runs as the superuser. */
    default boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Returns the parent process's standard error if it can be opened, or else the terminal. */
    default Path parentErrorOutput() {
        return Path.of("/dev/tty");
    }

    /** Detaches this process from its terminal, so that neither Ctrl-C nor a hangup reaches it. */
    void detach();

    /**
     * Lowers the CPU priority of threads and processes that this thread starts to the minimum. Call
     * {@link #detach} first, because it may affect the whole session.
     */
    void lowerPriority();

    /**
     * Returns the start of a command line that keeps a program from changing the host's network. It
     * is empty if the host has no means for that.
     */
    default List<String> networkIsolation() throws InterruptedException {
        return List.of();
    }

    /** Brings up the loopback interface, which is down under {@link #networkIsolation}. */
    default void startLoopback() {}

    /** A temporary change to a process setting, which {@code close} reverts. */
    interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    /** Makes the files that this process creates private to their owner, until the scope closes. */
    Scope createPrivateFiles();

    /**
     * Replaces this process with a command, whose first element is an absolute path.
     *
     * @throws IOException if the command cannot be executed; the method never returns otherwise
     */
    void replaceProcess(List<String> command) throws IOException;

    /**
     * Suspends or resumes all threads of a process.
     *
     * @throws IOException if the process has exited or belongs to another user
     */
    void setSuspended(ProcessHandle process, boolean suspended) throws IOException;

    /** Returns the operating system service that starts the given cluster at boot. */
    BootService bootService(String name, Path dataDirectory);

    /** Checks the kernel settings and the memory that a cluster needs. */
    void checkHost(
            DoctorReportPrinter diagnosis, boolean simulated, boolean hasPods, Path networkTools)
            throws IOException, InterruptedException;
}
