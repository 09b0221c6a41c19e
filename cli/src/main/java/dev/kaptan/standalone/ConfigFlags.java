package dev.kaptan.standalone;

import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataFormat;
import dev.kaptan.standalone.datadir.Setting;

import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/** Adds a flag for each {@link Setting} to a command, and applies those given to a directory. */
final class ConfigFlags implements IModelTransformer {

    private static final String NAME = "--name";

    @Override
    public CommandSpec transform(CommandSpec spec) {
        for (var setting : Setting.values()) {
            spec.addOption(
                    OptionSpec.builder(setting.flag())
                            .type(String.class)
                            .description(setting.description())
                            .build());
        }
        return spec.addOption(
                OptionSpec.builder(NAME)
                        .type(String.class)
                        .description("Name of one of several clusters")
                        .build());
    }

    /** The flags on the command line that the spec has parsed. */
    static Map<Setting, String> given(CommandSpec spec) {
        var flags = new EnumMap<Setting, String>(Setting.class);
        for (var setting : Setting.values()) {
            String value = spec.findOption(setting.flag()).getValue();
            if (value != null) {
                flags.put(setting, value);
            }
        }
        return flags;
    }

    /**
     * Claims the directory and returns its options with the command's flags applied. The caller
     * stores them once they have proved to work.
     *
     * @param used the settings that the command uses; other flags are ignored
     */
    static ClusterConfig resolve(CommandSpec spec, Path dataDirectory, Set<Setting> used)
            throws IOException {
        var flags = given(spec);
        flags.keySet().retainAll(used);
        DataFormat.claim(dataDirectory);
        String name = spec.findOption(NAME).getValue();
        if (name != null) {
            new NamedCluster(dataDirectory).prepare(name, flags);
        }
        return new ConfigFile(dataDirectory).read().with(flags);
    }
}
