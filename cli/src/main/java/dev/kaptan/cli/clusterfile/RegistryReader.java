package dev.kaptan.cli.clusterfile;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.service.FileErrors;
import dev.kaptan.standalone.datadir.ClusterSetting;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Translates the mirrors, logins and TLS settings that k3s and containerd have for registries. */
final class RegistryReader {

    private static final String LOCAL = "(localhost|127\\.0\\.0\\.1)(:\\d+)?";

    private final OptionsBuilder options;
    private final ObjectNode hosts = Json.object();
    private final Map<String, String> aliases = new HashMap<>();
    private final List<Runnable> deferred = new ArrayList<>();

    RegistryReader(OptionsBuilder options) {
        this.options = options;
    }

    /** Defers a step until {@link #finish}, when all mounts and aliases are known. */
    void later(Runnable step) {
        deferred.add(step);
    }

    void finish() {
        deferred.forEach(Runnable::run);
    }

    /** Returns the logins and TLS settings, or null if there are none. */
    @Nullable String toJson() {
        return hosts.isEmpty() ? null : hosts.toString();
    }

    /** Lets images and mirrors keep the name that a registry on this host has in k3d's network. */
    void alias(String registry, String localPort, FileField field) {
        aliases.put(registry, "http://localhost:" + localPort);
        options.add(ClusterSetting.REGISTRY_MIRROR, registry + "=" + aliases.get(registry), field);
    }

    /** Reads the text of a {@code registries.yaml}. */
    void readK3s(FileField text, String node) {
        var file = text.embeddedYaml();
        readMirrors(file.get("mirrors"));
        readConfigs(file.get("configs"), node);
    }

    void readMirrors(FileField mirrors) {
        mirrors.entries()
                .forEach((registry, mirror) -> {
                    mirror.get("rewrite").refuseIfSet("Kaptan's mirrors keep the names of images");
                    mirror.get("endpoint")
                            .itemsOrSelf()
                            .forEach(each -> addMirror(registry, each.text(), each));
                });
    }

    /** The engine pulls from the host's localhost itself, where kind's nodes need a mirror. */
    private void addMirror(String registry, String endpoint, FileField field) {
        if (registry.matches(LOCAL)) {
            field.note("is not needed: the nodes pull from " + registry + " itself");
            return;
        }
        var url = endpoint.contains("://") ? endpoint : "https://" + endpoint;
        options.add(
                ClusterSetting.REGISTRY_MIRROR,
                registry + "=" + aliases.getOrDefault(hostOf(url), url),
                field);
    }

    private static String hostOf(String url) {
        return url.replaceFirst("^\\w+://", "").replaceFirst("/.*", "");
    }

    void readConfigs(FileField configs, String node) {
        configs.entries()
                .forEach((name, config) -> {
                    var host = hostOf(name);
                    if (!host.matches("[A-Za-z0-9][-.\\w]*(:\\d{1,5})?")) {
                        config.refuse("is not supported: name a host, with an optional port");
                        return;
                    }
                    readLogin(host, config.get("auth"));
                    for (var key : List.of("ca_file", "cert_file", "key_file")) {
                        addFile(host, key, config.get("tls").get(key), Path.of(""), node);
                    }
                    skipVerify(host, config.get("tls").get("insecure_skip_verify"));
                });
    }

    private void readLogin(String host, FileField auth) {
        List.of("identity_token", "identitytoken")
                .forEach(key -> auth.get(key).refuseIfSet("use --docker-login"));
        var pair = new String[] {auth.get("username").text(), auth.get("password").text()};
        try {
            if (!auth.get("auth").text().isEmpty()) {
                pair =
                        new String(
                                        Base64.getDecoder().decode(auth.get("auth").text()),
                                        StandardCharsets.UTF_8)
                                .split(":", 2);
            }
        } catch (IllegalArgumentException e) {
            auth.get("auth").refuse("is not base64");
        }
        if (pair.length == 2 && !pair[1].isEmpty()) {
            var login = Json.object().put("username", pair[0]).put("password", pair[1]);
            Json.ensureObject(hosts, "configs", host).set("auth", login);
            Json.ensureObject(hosts, "auths").set(host, login);
        }
    }

    private void skipVerify(String host, FileField flag) {
        if (flag.flag()) {
            flag.note("turns off the verification of the certificate of " + host);
            Json.ensureObject(hosts, "configs", host, "tls").put("insecure_skip_verify", true);
        }
    }

    private void addFile(String host, String key, FileField name, Path directory, String node) {
        if (name.text().isEmpty()) {
            return;
        }
        var file = options.onHost(node, directory.resolve(name.text()));
        if (file == null || !Files.isRegularFile(file)) {
            name.refuse("names " + name.text() + ", which is no file in a mount of " + node);
        } else {
            Json.ensureObject(hosts, "configs", host, "tls").put(key, file.toString());
        }
    }

    /** Reads each {@code REGISTRY/hosts.toml} in a mount of containerd's {@code certs.d}. */
    void readHosts(Path source, Path target, String node, FileField mount) {
        if (Files.notExists(source)) {
            return;
        }
        try (var files = Files.walk(source, 2)) {
            for (var file : files.sorted().toList()) {
                var named = target.resolve(source.relativize(file));
                if (named.endsWith("hosts.toml")) {
                    readHostsFile(
                            mount.toml(mount.contentOf(file).text()),
                            named.resolveSibling(""),
                            node);
                }
            }
        } catch (IOException e) {
            mount.refuse("cannot be read: " + FileErrors.message(e));
        }
    }

    private void readHostsFile(FileField file, Path directory, String node) {
        var registry = directory.getFileName().toString().replaceFirst("^_default$", "*");
        file.get("host")
                .entries()
                .forEach((url, settings) -> {
                    addMirror(registry, url, settings);
                    readTls(hostOf(url), settings, directory, node);
                });
        if (file.get("server").text().startsWith("http://")) {
            addMirror(registry, file.get("server").text(), file.get("server"));
        }
        if (!registry.equals("*")) {
            readTls(registry, file, directory, node);
        }
    }

    private void readTls(String host, FileField settings, Path directory, String node) {
        skipVerify(host, settings.get("skip_verify"));
        settings.get("ca").itemsOrSelf().stream()
                .limit(1)
                .forEach(ca -> addFile(host, "ca_file", ca, directory, node));
        List.of("client", "header")
                .forEach(key ->
                        settings.get(key).refuseIfSet("use registries.yaml in the data directory"));
    }
}
