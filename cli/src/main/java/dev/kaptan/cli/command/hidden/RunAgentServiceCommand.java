package dev.kaptan.cli.command.hidden;

import dev.kaptan.standalone.run.AgentServiceRunner;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Runs the node agent as a service of its own, together with the embedded engine. The arguments are
 * the agent's Spring properties.
 */
@Command(name = "run-agent", hidden = true)
public final class RunAgentServiceCommand implements Callable<Integer> {

    @Option(
            names = "--publisher-kubeconfig",
            description = "Credentials with which to publish the ports of Services")
    private @Nullable Path publisherKubeconfig;

    @Unmatched private List<String> properties = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        new AgentServiceRunner(publisherKubeconfig, properties).run();
        return 0;
    }
}
