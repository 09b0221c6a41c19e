package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.runtime.host.HostMounts;

import io.fabric8.kubernetes.api.model.NFSVolumeSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An NFS export, mounted with the host's {@code mount.nfs}. This class never accesses the mounted
 * files, because that can block indefinitely while the server is down.
 *
 * @param options the options for {@code mount}
 */
record NfsMount(String server, String path, List<String> options) {
    private static final List<Path> HELPERS =
            List.of(Path.of("/sbin/mount.nfs"), Path.of("/usr/sbin/mount.nfs"));

    NfsMount {
        if (server.startsWith("-")) { // mount would parse it as an option
            throw PodConfigException.of("'" + server + "' is not a valid NFS server");
        }
        options = List.copyOf(options);
    }

    static NfsMount of(NFSVolumeSource source, List<String> options) {
        var all = new ArrayList<>(options);
        if (Boolean.TRUE.equals(source.getReadOnly())) {
            all.add("ro");
        }
        return new NfsMount(source.getServer(), source.getPath(), all);
    }

    /** Mounts the export unless the target is already mounted. */
    void mount(Path target) throws IOException {
        mount(target, HELPERS);
    }

    void mount(Path target, List<Path> helpers) throws IOException {
        if (HostMounts.isMountPoint(target)) {
            return;
        }
        if (helpers.stream().noneMatch(Files::exists)) {
            throw new IOException(
                    "this node cannot mount NFS: install nfs-common (Debian, Ubuntu) or nfs-utils");
        }
        Files.createDirectories(target);
        var failure = HostMounts.mount(arguments(target).toArray(String[]::new));
        if (failure != null) {
            throw new IOException("mount failed: " + failure);
        }
    }

    List<String> arguments(Path target) {
        var arguments = new ArrayList<>(List.of("-t", "nfs"));
        if (!options.isEmpty()) {
            arguments.addAll(List.of("-o", String.join(",", options)));
        }
        var host = server.contains(":") && !server.startsWith("[") ? "[" + server + "]" : server;
        arguments.addAll(List.of(host + ":" + path, target.toString()));
        return arguments;
    }
}
