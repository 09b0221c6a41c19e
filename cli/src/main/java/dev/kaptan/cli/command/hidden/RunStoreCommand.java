package dev.kaptan.cli.command.hidden;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.standalone.run.StoreRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Runs only the store of a stopped cluster, without any service that writes to it. */
@Command(name = "run-store", hidden = true, modelTransformer = ConfigFlags.class)
public final class RunStoreCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        StoreRunner.run(ConfigFlags.of(spec, dataDirectory));
        return 0;
    }
}
