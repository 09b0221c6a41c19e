package dev.kaptan.standalone.datadir;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The file {@code config.yaml} of a data directory, which users may read and edit. */
public record ConfigFile(Path dataDirectory) {

    static final String NAME = "config.yaml";

    private static final String HEADER = "# Options of this Kaptan cluster.";

    private Path path() {
        return dataDirectory.resolve(NAME);
    }

    /**
     * Returns the saved options, or the defaults if there is no file. Relative paths are resolved
     * against the data directory.
     *
     * @throws UserException naming the file, if it is not a map of known options
     */
    public ClusterConfig read() throws IOException {
        if (!Files.exists(path())) {
            return ClusterConfig.DEFAULTS;
        }
        try {
            var settings = new EnumMap<ClusterSetting, String>(ClusterSetting.class);
            FlatYaml.parse(FileLimit.SETTINGS.readString(path()), ConfigFile::joinList)
                    .forEach((key, value) ->
                            settings.put(
                                    setting(key), Objects.toString(value, ClusterConfig.NONE)));
            return ClusterConfig.DEFAULTS.with(settings, dataDirectory);
        } catch (IllegalArgumentException e) {
            throw new UserException(path() + " is invalid: " + e.getMessage(), e);
        }
    }

    /** Like {@link #read}, but ignores a file in a directory that is not yet Kaptan's. */
    public ClusterConfig readIfMarked() throws IOException {
        return DataDirectoryMarker.isMarked(dataDirectory) ? read() : ClusterConfig.DEFAULTS;
    }

    private static @Nullable String joinList(String key, List<String> items) {
        return setting(key).separator() == null
                ? null
                : items.isEmpty() ? ClusterConfig.NONE : setting(key).join(items);
    }

    private static ClusterSetting setting(String key) {
        return Arrays.stream(ClusterSetting.values())
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new UserException("unknown option '" + key + "'"));
    }

    /**
     * Replaces the file atomically. If no option changed, the file and the user's comments are left
     * untouched.
     */
    public void write(ClusterConfig config) throws IOException {
        var text = render(config);
        if (!Files.exists(path()) || !render(read()).equals(text)) {
            DurableFiles.write(path(), text);
        }
    }

    /** Converts numbers and booleans so that they are written without quotes. */
    private static Object typed(String value) {
        if (value.matches("true|false")) {
            return Boolean.valueOf(value);
        }
        return value.matches("\\d{1,9}") ? Integer.valueOf(value) : value;
    }

    private static String render(ClusterConfig config) {
        var text =
                new StringBuilder(HEADER + " Each start reads them, and its flags update them.\n");
        for (var setting : ClusterSetting.values()) {
            var value = config.get(setting);
            text.append("\n# ").append(setting.description()).append(".\n");
            if (value == null) {
                text.append("#").append(setting.key()).append(":\n");
            } else {
                text.append(
                        FlatYaml.render(
                                Map.of(
                                        setting.key(),
                                        "\n".equals(setting.separator())
                                                ? setting.split(value)
                                                : typed(value))));
            }
        }
        return text.toString();
    }
}
