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
 * A directory of an NFS server, mounted by the host's own helper. Nothing here reads the mount
 * itself: that may take for ever while its server is away.
 *
 * @param options as {@code mount} takes them
 */
record NfsMount(String server, String path, List<String> options) {
    private static final List<Path> HELPERS =
            List.of(Path.of("/sbin/mount.nfs"), Path.of("/usr/sbin/mount.nfs"));

    NfsMount {
        if (server.startsWith("-")) { // mount would take it for one of its options
            throw PodConfigException.of("'" + server + "' is no NFS server");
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

    /** Unless it is mounted there. */
    void mount(Path target) throws IOException {
        mount(target, HELPERS);
    }

    void mount(Path target, List<Path> helpers) throws IOException {
        if (HostMounts.has(target)) {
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
