package dev.kaptan.standalone;

import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.Setting;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.concurrent.Callable;

/** Stores options for the next start, as {@code kaptan autostart on} needs it. */
@Command(name = "configure", hidden = true, modelTransformer = ConfigFlags.class)
final class ConfigureCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        ManifestChoice.requireFolder(ConfigFlags.given(spec).get(Setting.MANIFESTS));
        new ConfigFile(dataDirectory)
                .write(ConfigFlags.resolve(spec, dataDirectory, EnumSet.allOf(Setting.class)));
        return 0;
    }
}
