package dev.kaptan.standalone;

import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.Setting;
import dev.kaptan.standalone.join.ControlPlane;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** Runs the store of a stopped cluster without anything that writes to it. */
@Command(
        name = "store",
        description = "Runs only the store, until TERM or INT",
        modelTransformer = ConfigFlags.class)
final class StoreCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var config =
                ConfigFlags.resolve(
                        spec,
                        dataDirectory,
                        Set.of(
                                Setting.PORT,
                                Setting.STATE_PORT,
                                Setting.MEMORY,
                                Setting.LOGGING_FORMAT));
        ControlPlane.refuse(dataDirectory, "the store cannot run alone");
        int members = new StoreSize(dataDirectory).members();
        var options =
                new ClusterOptions(
                        dataDirectory,
                        config.number(Setting.PORT),
                        config.number(Setting.STATE_PORT),
                        members,
                        1,
                        new NodeEngine.Docker(""),
                        ServiceNetworkChoice.of(dataDirectory).choose(null),
                        null);
        new ClusterProcess(options)
                .runStore(store -> {
                    new ConfigFile(dataDirectory).write(config);
                    RunCommand.announce(
                            options,
                            store,
                            "Only the store runs, at "
                                    + store.uris().stream()
                                            .map(URI::toString)
                                            .collect(Collectors.joining(","))
                                    + "\n");
                });
        return 0;
    }
}
