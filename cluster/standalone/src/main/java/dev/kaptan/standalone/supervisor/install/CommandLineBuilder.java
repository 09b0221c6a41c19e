package dev.kaptan.standalone.supervisor.install;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Builds the command lines with which Kaptan starts its own processes. Each is the program, then
 * options, then a main class, both on the JVM and in the native executable. One form can therefore
 * find and stop the processes of the other.
 */
public sealed interface CommandLineBuilder permits JvmCommandLineBuilder, NativeCommandLineBuilder {

    /** The main class of the CLI and of the cluster's process. */
    String MAIN_CLASS = "dev.kaptan.cli.Main";

    /** The main class of the supervisor process. */
    String SUPERVISOR_CLASS = "dev.kaptan.standalone.supervisor.SupervisorMain";

    /** Returns the file that the operating system executes. */
    Path program();

    /**
     * Returns the command line of a cluster's process, without {@link #heapOptions}.
     *
     * @param properties in the form {@code -Dname=value}
     */
    List<String> cluster(List<String> properties) throws IOException;

    /**
     * Returns the options for a heap limit in bytes. They belong right after the program.
     *
     * @param stored the bytes of the store's files, which the process will load
     */
    List<String> heapOptions(long limit, long stored);

    /** Like {@link #cluster}, for a server that lives only as long as a test suite. */
    List<String> testServer(List<String> properties, String mainClass) throws IOException;

    /**
     * Returns the command line of a process that needs few classes and little CPU. Its heap grows
     * only with the connections that it relays.
     */
    List<String> helper(String mainClass) throws IOException;
}
