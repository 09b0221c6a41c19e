package dev.kaptan.cli.command;

import dev.kaptan.cli.cluster.ManifestsOption;
import dev.kaptan.cli.config.ConfigFlags;
import dev.kaptan.cli.datadir.ClusterSetting;
import dev.kaptan.cli.datadir.ConfigFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.concurrent.Callable;

/** Saves options for the next start. Used by {@code kaptan autostart on}. */
@Command(name = "configure", hidden = true, modelTransformer = ConfigFlags.class)
public final class ConfigureCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        ManifestsOption.requireDirectory(
                ConfigFlags.specifiedFlags(spec).get(ClusterSetting.MANIFESTS));
        new ConfigFile(dataDirectory)
                .write(
                        ConfigFlags.resolve(
                                spec, dataDirectory, EnumSet.allOf(ClusterSetting.class)));
        return 0;
    }
}
