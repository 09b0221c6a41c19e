package dev.kaptan.cli.command.hidden;

import dev.kaptan.standalone.run.LocalNodeRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Runs the agent of a node in its network namespace, as a child of the cluster's process. */
@Command(name = "run-local-node", hidden = true)
public final class RunLocalNodeCommand implements Callable<Integer> {
    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Option(names = "--port", required = true)
    private int port;

    @Option(names = "--nodes", required = true)
    private int nodes;

    @Option(names = "--index", required = true)
    private int index;

    @Option(names = "--pod-cidr", required = true)
    private String podCidr = "";

    @Option(names = "--service-cidr", required = true)
    private String serviceCidr = "";

    @Option(names = "--ip-family", required = true)
    private String family = "";

    @Option(names = "--node-mount")
    private List<String> mounts = List.of();

    @Option(names = "--docker-login")
    private List<String> dockerLogin = List.of();

    @Option(names = "--set")
    private List<String> properties = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        new LocalNodeRunner(
                        dataDirectory,
                        port,
                        nodes,
                        podCidr,
                        serviceCidr,
                        family,
                        mounts,
                        dockerLogin,
                        properties)
                .run(index);
        return 0;
    }
}
