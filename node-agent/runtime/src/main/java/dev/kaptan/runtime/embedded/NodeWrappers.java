package dev.kaptan.runtime.embedded;

import com.fasterxml.jackson.core.io.JsonStringEncoder;

import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.service.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The scripts through which containerd runs runc and CNI plugins as if it were on a Pod's node. */
record NodeWrappers(EngineDirectoryLayout files) {
    /**
     * A Pod on the host network inherits runc's namespaces. In a user namespace, only the program
     * {@code hostname} can set the hostname.
     */
    private static final String RUNC =
            """
            #!/bin/sh
            runc=%s
            case " $* " in *" create "*)
                exec %s unshare --uts sh -ec '
                    { echo "$0" >/proc/sys/kernel/hostname; } 2>/dev/null || hostname "$0"
                    exec "$@"' %s "$runc" "$@"
            esac
            exec "$runc" "$@"
            """;

    /**
     * runc runs without cgroups only if it is rootless and the container names none. containerd has
     * no option for that, so the two fields get names that runc ignores. A string in the JSON
     * cannot match, because its quotes are escaped.
     */
    private static final String RUNC_WITHOUT_CGROUPS =
            """
            #!/bin/sh
            previous=
            for argument; do
                [ "$previous" != --bundle ] || sed -i 's/"cgroupsPath":"/"unusedCgroupsPath":"/; s/"resources":{/"unusedResources":{/' "$argument/config.json" || exit
                previous=$argument
            done
            exec %s --rootless=true "$@"
            """;

    /**
     * The name of the network identifies the node, whose directory replaces {@code /etc/cni/net.d}
     * in the configuration. If its namespace is gone, a deletion must still release the address.
     */
    private static final String CNI =
            """
            #!/bin/sh
            export CNI_PATH=%s
            config=$(cat)
            case $config in
            %s
            esac
            [ "$CNI_COMMAND" != DEL ] || [ -e "$namespace" ] || namespace=
            printf %%s "$config" | sed "$paths" | ${namespace:+nsenter --net=$namespace} "$CNI_PATH/${0##*/}"
            """;

    /**
     * @param nodes the first one has the host's network
     */
    void write(EngineBinaries binaries, List<String> nodes) throws IOException {
        var cases = new ArrayList<String>();
        for (var node : nodes.reversed()) {
            boolean first = node.equals(nodes.getFirst());
            var namespace =
                    first || !files.hasSeparateNodes() ? "" : files.namespace(node).toString();
            if (files.hasSeparateNodes()) {
                write(
                        node,
                        RUNC.formatted(
                                ShellQuoting.quote(binaries.runc().toString()),
                                first ? "" : "nsenter --net=" + namespace,
                                node));
            }
            cases.add(
                    "%s) namespace=%s paths=%s ;;"
                            .formatted(
                                    first ? "*" : "*'\"name\":\"kaptan-" + node + "\"'*",
                                    namespace,
                                    ShellQuoting.quote(pathSubstitution(node))));
        }
        write(
                "cni",
                CNI.formatted(
                        ShellQuoting.quote(files.cniPlugins().toString()),
                        String.join("\n", cases)));
        linkEnginePlugins(binaries.plugins());
        linkLaunchers();
    }

    /** Returns the binaries with a runc that gives containers no cgroup. */
    EngineBinaries withoutCgroups(EngineBinaries binaries) throws IOException {
        var name = "runc_without_cgroups"; // no node can have this name
        write(name, RUNC_WITHOUT_CGROUPS.formatted(ShellQuoting.quote(binaries.runc().toString())));
        return binaries.withRunc(files.wrapper(name));
    }

    /** Returns a sed command for JSON text. */
    private String pathSubstitution(String node) {
        var directory =
                new String(
                        JsonStringEncoder.getInstance()
                                .quoteAsString(files.network(node).toString()));
        return "s|\"/etc/cni/net.d|\"" + directory.replaceAll("[\\\\&|]", "\\\\$0") + "|g";
    }

    private void write(String name, String script) throws IOException {
        var file = files.wrapper(name);
        Files.createDirectories(file.resolveSibling(""));
        if (!Files.exists(file) || !Files.readString(file).equals(script)) {
            DurableFiles.write(file, script, DurableFiles.Mode.EXECUTABLE);
        }
    }

    /** Keeps a plugin that a Pod has installed in place of the engine's. */
    private void linkEnginePlugins(Path source) throws IOException {
        var directory = Files.createDirectories(files.cniPlugins());
        try (var plugins = Files.newDirectoryStream(source, Files::isRegularFile)) {
            for (var plugin : plugins) {
                var link = directory.resolve(plugin.getFileName());
                if (!Files.isRegularFile(link, LinkOption.NOFOLLOW_LINKS)) {
                    link(link, plugin);
                }
            }
        }
    }

    /**
     * Lets containerd find every plugin. Those of the engine need the script only for a namespace.
     */
    void linkLaunchers() throws IOException {
        var directory = Files.createDirectories(files.cniLaunchers());
        try (var plugins = Files.newDirectoryStream(files.cniPlugins())) {
            for (var plugin : plugins) {
                boolean direct = Files.isSymbolicLink(plugin) && !files.hasSeparateNodes();
                link(
                        directory.resolve(plugin.getFileName()),
                        direct ? plugin : files.wrapper("cni"));
            }
        }
    }

    /** Creates or replaces a symbolic link atomically, because a running engine may be using it. */
    static void link(Path link, Path target) throws IOException {
        if (!Files.isSymbolicLink(link) || !Files.readSymbolicLink(link).equals(target)) {
            Files.move(
                    Files.createSymbolicLink(link.resolveSibling("." + UUID.randomUUID()), target),
                    link,
                    StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
