package dev.kaptan.cli.command.hidden;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.standalone.run.ClusterRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Runs the cluster in the foreground until it is signalled to stop. */
@Command(name = "run", hidden = true, modelTransformer = ConfigFlags.class)
public final class RunClusterCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        ClusterRunner.run(ConfigFlags.of(spec, dataDirectory));
        return 0;
    }
}
