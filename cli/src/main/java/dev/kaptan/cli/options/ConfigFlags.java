package dev.kaptan.cli.options;

import dev.kaptan.standalone.config.ClusterFlags;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.engine.DockerEndpointFinder;

import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds a flag for each {@link ClusterSetting} to a command, and reads the specified ones. */
public final class ConfigFlags implements IModelTransformer {

    private static final String NAME = "--name";

    @Override
    public CommandSpec transform(CommandSpec spec) {
        addFlags(spec, EnumSet.allOf(ClusterSetting.class));
        return spec.findOption(NAME) == null
                ? spec.addOption(OptionSpec.builder(NAME).type(String.class).build())
                : spec;
    }

    /** Adds a flag for each of the given settings to a command. */
    public static CommandSpec addFlags(CommandSpec spec, Set<ClusterSetting> settings) {
        settings.stream().sorted().forEach(setting -> spec.addOption(option(setting).build()));
        return spec;
    }

    /**
     * Adds hidden, ignored flags for the settings that a command does not use, so that a script can
     * pass the same flags to every command. {@code --pod-network} is excluded, because it affects
     * other hosts, and so are the flags whose names other commands may mean differently.
     */
    public static void addIgnoredFlags(CommandSpec spec) {
        var excluded = EnumSet.range(ClusterSetting.NODE_NAMES, ClusterSetting.SET);
        excluded.add(ClusterSetting.POD_NETWORK);
        for (var setting : EnumSet.complementOf(excluded)) {
            if (spec.findOption(setting.flag()) == null) {
                spec.addOption(option(setting).hidden(true).build());
            }
        }
    }

    private static OptionSpec.Builder option(ClusterSetting setting) {
        var fallback = setting.defaultValue();
        var option =
                OptionSpec.builder(setting.flag())
                        .type(String.class)
                        .paramLabel(setting.valueLabel())
                        .description(
                                setting.description()
                                        + (fallback == null ? "" : " (default " + fallback + ")"));
        if (!setting.suggestions().isEmpty()) {
            option.completionCandidates(setting.suggestions());
        }
        if (setting.separator() != null) {
            option.type(String[].class); // the flag can be repeated, as in k3s
        }
        return switch (setting) {
            case ALLOW_EXTERNAL_TRAFFIC -> option.arity("0..1").fallbackValue("true");
            case DOCKER_LOGIN ->
                    option.arity("0..1")
                            .fallbackValue(DockerEndpointFinder.current().configFile().toString());
            default -> option;
        };
    }

    /** Returns the flags that were specified on the parsed command line. */
    public static Map<ClusterSetting, String> specifiedFlags(CommandSpec spec) {
        var flags = new EnumMap<ClusterSetting, String>(ClusterSetting.class);
        for (var setting : ClusterSetting.values()) {
            var option = spec.findOption(setting.flag());
            Object value = option == null ? null : option.getValue();
            if (value != null) {
                flags.put(
                        setting,
                        value instanceof String[] all
                                ? setting.join(List.of(all))
                                : value.toString());
            }
        }
        return flags;
    }

    /** Returns the flags of a parsed command line, for a data directory. */
    public static ClusterFlags of(CommandSpec spec, Path dataDirectory) {
        return new ClusterFlags(
                dataDirectory, spec.findOption(NAME).getValue(), specifiedFlags(spec));
    }
}
