package dev.kaptan.cli.config;

import dev.kaptan.cli.datadir.ClusterConfig;
import dev.kaptan.cli.datadir.ClusterSetting;
import dev.kaptan.cli.datadir.ConfigFile;
import dev.kaptan.cli.datadir.DataDirectoryMarker;

import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/**
 * Adds a flag for each {@link ClusterSetting} to a command, and applies the specified flags to the
 * configuration of a data directory.
 */
public final class ConfigFlags implements IModelTransformer {

    private static final String NAME = "--name";

    @Override
    public CommandSpec transform(CommandSpec spec) {
        for (var setting : ClusterSetting.values()) {
            spec.addOption(
                    OptionSpec.builder(setting.flag())
                            .type(String.class)
                            .description(setting.description())
                            .build());
        }
        return spec.addOption(
                OptionSpec.builder(NAME)
                        .type(String.class)
                        .description("Name of the cluster, when running several")
                        .build());
    }

    /** Returns the flags that were specified on the parsed command line. */
    public static Map<ClusterSetting, String> specifiedFlags(CommandSpec spec) {
        var flags = new EnumMap<ClusterSetting, String>(ClusterSetting.class);
        for (var setting : ClusterSetting.values()) {
            String value = spec.findOption(setting.flag()).getValue();
            if (value != null) {
                flags.put(setting, value);
            }
        }
        return flags;
    }

    /**
     * Claims the directory and returns its options with the command's flags applied. The caller
     * saves them once they are known to work.
     *
     * @param used the settings that the command uses; other flags are ignored
     */
    public static ClusterConfig resolve(
            CommandSpec spec, Path dataDirectory, Set<ClusterSetting> used) throws IOException {
        var flags = specifiedFlags(spec);
        flags.keySet().retainAll(used);
        DataDirectoryMarker.claim(dataDirectory);
        String name = spec.findOption(NAME).getValue();
        if (name != null) {
            new NamedCluster(dataDirectory).prepare(name, flags);
        }
        return new ConfigFile(dataDirectory).read().with(flags);
    }
}
