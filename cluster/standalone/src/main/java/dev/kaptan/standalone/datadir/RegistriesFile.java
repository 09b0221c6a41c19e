package dev.kaptan.standalone.datadir;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.Urls;
import dev.kaptan.runtime.embedded.RegistrySettings;
import dev.kaptan.runtime.embedded.RegistrySettings.ClientCertificate;
import dev.kaptan.runtime.embedded.RegistrySettings.Host;
import dev.kaptan.runtime.embedded.RegistrySettings.Login;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The optional file {@code registries.yaml} of a data directory, in the format of k3s. */
public record RegistriesFile(Path dataDirectory) {

    static final String NAME = "registries.yaml";

    public Path path() {
        return dataDirectory.resolve(NAME);
    }

    /**
     * Reads the file. Relative paths in it are resolved against the data directory.
     *
     * @throws UserException naming the file, if it is invalid or has an unsupported key
     */
    public RegistrySettings read() throws IOException {
        if (!Files.exists(path())) {
            return RegistrySettings.NONE;
        }
        try {
            var document =
                    fields(
                            load(FileLimit.SETTINGS.readString(path())),
                            "the file",
                            "mirrors",
                            "configs");
            var mirrors = new HashMap<String, List<URI>>();
            map(document.get("mirrors"), "mirrors")
                    .forEach((registry, mirror) ->
                            mirrors.put(registry, endpoints(registry, mirror)));
            var hosts = new HashMap<String, Host>();
            map(document.get("configs"), "configs")
                    .forEach((name, config) -> hosts.put(name, host(name, config)));
            return new RegistrySettings(mirrors, hosts);
        } catch (IllegalArgumentException e) {
            throw new UserException(path() + " is invalid: " + e.getMessage(), e);
        }
    }

    /** Returns the files in Docker's format with whose logins any Pod may pull. */
    public List<Path> logins(ClusterConfig config) {
        var layout = new DataDirectoryLayout(dataDirectory);
        return Stream.concat(
                        Stream.of(layout.fileRegistries(), layout.dockerLogins()),
                        config.paths(ClusterSetting.DOCKER_LOGIN).stream())
                .toList();
    }

    /**
     * Replaces the settings that a cluster file has given.
     *
     * @param json has {@code configs} as in this file, and their logins as Docker's {@code auths};
     *     null removes them
     * @return whether they have changed
     */
    public boolean saveFromClusterFile(@Nullable String json) throws IOException {
        var file = new DataDirectoryLayout(dataDirectory).fileRegistries();
        if (json == null) {
            return DataDirectoryMarker.isMarked(dataDirectory) && Files.deleteIfExists(file);
        }
        DataDirectoryMarker.claim(dataDirectory);
        if (Files.exists(file) && FileLimit.SETTINGS.readString(file).equals(json)) {
            return false;
        }
        DurableFiles.write(file, json);
        return true;
    }

    /** Like {@link #read}, and adds the options' mirrors and the hosts of a cluster file. */
    public RegistrySettings readWithMirrors(ClusterConfig config) throws IOException {
        var file = read();
        var mirrors = new HashMap<>(file.mirrors());
        for (var item : config.list(ClusterSetting.REGISTRY_MIRROR)) {
            var pair = item.split("=", 2);
            mirrors.merge(
                    pair[0],
                    List.of(Urls.parse(pair[1])),
                    (first, next) -> Stream.concat(first.stream(), next.stream()).toList());
        }
        var hosts = new HashMap<>(file.hosts());
        var saved = new DataDirectoryLayout(dataDirectory).fileRegistries();
        if (Files.exists(saved)) {
            map(
                            map(load(FileLimit.SETTINGS.readString(saved)), "the file")
                                    .get("configs"),
                            "configs")
                    .forEach((name, each) -> hosts.putIfAbsent(name, host(name, each)));
        }
        return new RegistrySettings(mirrors, hosts);
    }

    /** Parses YAML. Errors quote no text, which may be a password. */
    private static @Nullable Object load(String text) {
        try {
            var settings = LoadSettings.builder().build();
            return new Load(settings).loadFromString(text);
        } catch (MarkedYamlEngineException e) {
            throw new UserException(
                    "not YAML"
                            + e.getProblemMark()
                                    .map(at -> " in line " + (at.getLine() + 1))
                                    .orElse(""));
        } catch (YamlEngineException e) {
            throw new UserException("not YAML");
        }
    }

    private static List<URI> endpoints(String registry, @Nullable Object mirror) {
        var value = fields(mirror, registry, "endpoint").get("endpoint");
        if (value == null) {
            return List.of();
        }
        if (!(value instanceof List<?> endpoints)) {
            throw new UserException("the endpoint of " + registry + " must be a list");
        }
        return endpoints.stream()
                .map(String::valueOf)
                .map(each -> Urls.parse(each.contains("://") ? each : "https://" + each))
                .toList();
    }

    private Host host(String name, @Nullable Object config) {
        var parts = fields(config, name, "auth", "tls");
        var auth = fields(parts.get("auth"), name + ": auth", "username", "password");
        var tls =
                fields(
                        parts.get("tls"),
                        name + ": tls",
                        "ca_file",
                        "cert_file",
                        "key_file",
                        "insecure_skip_verify");
        return new Host(
                auth.isEmpty() ? null : new Login(text(auth, "username"), text(auth, "password")),
                tls.containsKey("ca_file") ? file(tls, "ca_file") : null,
                tls.containsKey("cert_file") || tls.containsKey("key_file")
                        ? new ClientCertificate(file(tls, "cert_file"), file(tls, "key_file"))
                        : null,
                tls.containsKey("insecure_skip_verify") && flag(tls, "insecure_skip_verify"));
    }

    private Path file(Map<String, Object> fields, String key) {
        var file = dataDirectory.resolve(text(fields, key)).toAbsolutePath().normalize();
        if (!Files.isRegularFile(file)) {
            throw new UserException(key + " " + file + " is not a file");
        }
        return file;
    }

    private static boolean flag(Map<String, Object> fields, String key) {
        if (fields.get(key) instanceof Boolean flag) {
            return flag;
        }
        throw new UserException(key + " must be true or false");
    }

    private static String text(Map<String, Object> fields, String key) {
        if (fields.get(key) instanceof String text) {
            return text;
        }
        throw new UserException(key + " must be set to a string; put a number in quotes");
    }

    private static Map<String, Object> fields(
            @Nullable Object value, String where, String... supported) {
        var fields = map(value, where);
        for (var key : fields.keySet()) {
            if (!List.of(supported).contains(key)) {
                throw new UserException(
                        "%s has the unsupported key '%s': use %s"
                                .formatted(where, key, String.join(", ", supported)));
            }
        }
        return fields;
    }

    private static Map<String, Object> map(@Nullable Object value, String where) {
        var map = new LinkedHashMap<String, Object>();
        if (value instanceof Map<?, ?> entries) {
            entries.forEach((key, each) -> map.put(String.valueOf(key), each));
        } else if (value != null) {
            throw new UserException(where + " must be a map");
        }
        return map;
    }
}
