package dev.kaptan.runtime.embedded;

import com.fasterxml.jackson.core.io.JsonStringEncoder;

import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.runtime.cgroup.HostCapabilities;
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
     * Edits a container's configuration where containerd has no option. A string in the JSON cannot
     * match, because its quotes are escaped.
     */
    private static final String ADAPTED_RUNC =
            """
            #!/bin/sh
            runc=%s previous=
            for argument; do
                case $previous in
                    --root) root=$argument ;;
                    --bundle) sed -i '%s' "$argument/config.json"%s || exit ;;
                esac
                command=$previous previous=$argument
            done
            %sexec "$runc" "$@"
            """;

    /**
     * Without the freezer, a container is paused by signals to the processes in its mount
     * namespace. That repeats until all threads have stopped, because a process may have forked.
     */
    private static final String PAUSE_BY_SIGNALS =
            """
            signal() {
                running=
                for process in /proc/[0-9]*; do
                    [ "$process/ns/mnt" -ef "/proc/$pid/ns/mnt" ] && kill "-$1" "${process#/proc/}" || continue
                    running=$running$(grep -sh '^State:.[^TtZX]' "$process"/task/*/status)
                done
            }
            case $command in pause | resume)
                pid=$("$runc" --root "$root" --rootless=true state "$previous" | sed -n 's/^ *"pid": \\([1-9][0-9]*\\),$/\\1/p')
                [ -n "$pid" ] || exit 1
                if [ "$command" = pause ]; then
                    for _ in $(seq 100); do signal STOP; [ -n "$running" ] || { signal STOP; [ -n "$running" ] || exit 0; }; sleep 0.05; done
                fi
                signal CONT
                [ "$command" = resume ]
                exit
            esac
            set -- --rootless=true "$@"
            """;

    /** runc runs without cgroups only if it is rootless and the container names none. */
    private static final String WITHOUT_CGROUPS =
            "s/\"cgroupsPath\":\"/\"unusedCgroupsPath\":\"/;"
                    + " s/\"resources\":{/\"unusedResources\":{/;";

    /** No cgroup keeps a container from opening the device files of its image. */
    private static final String WITHOUT_DEVICE_FILES =
            " && find \"$argument/rootfs\" \\( -type b -o -type c \\) -delete";

    /** The group of terminals does not exist with a single ID. */
    private static final String WITHOUT_TERMINAL_GROUP =
            "s/\"mode=0620\",\"gid=5\"/\"mode=0620\"/;";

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
                    Enclosure.isEntered()
                            ? Enclosure.NETWORK.toString()
                            : first || !files.hasSeparateNodes()
                                    ? ""
                                    : files.namespace(node).toString();
            if (files.needsWrappers()) {
                write(
                        node,
                        RUNC.formatted(
                                ShellQuoting.quote(binaries.runc().toString()),
                                namespace.isEmpty() ? "" : "nsenter --net=" + namespace,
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

    /** Returns the binaries with a runc that leaves out what the host does not allow. */
    EngineBinaries adapt(EngineBinaries binaries, HostCapabilities host) throws IOException {
        var edits =
                (host.hasCgroups() ? "" : WITHOUT_CGROUPS)
                        + (host.users() == HostCapabilities.Users.SINGLE
                                ? WITHOUT_TERMINAL_GROUP
                                : "");
        if (edits.isEmpty()) {
            return binaries;
        }
        var name = "adapted_runc"; // no node can have this name
        write(
                name,
                ADAPTED_RUNC.formatted(
                        ShellQuoting.quote(binaries.runc().toString()),
                        edits,
                        host.hasCgroups() || host.users() != HostCapabilities.Users.OF_ROOT
                                ? ""
                                : WITHOUT_DEVICE_FILES,
                        host.hasCgroups() ? "" : PAUSE_BY_SIGNALS));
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
                boolean direct = Files.isSymbolicLink(plugin) && !files.needsWrappers();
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
