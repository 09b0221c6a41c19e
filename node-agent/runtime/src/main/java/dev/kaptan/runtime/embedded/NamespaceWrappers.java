package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.service.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes the scripts through which containerd runs runc and CNI plugins in a node's namespaces. */
record NamespaceWrappers(EngineDirectoryLayout files, EngineBinaries binaries) {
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
     * The name of the network identifies the node. If its namespace is gone, as after a reboot, a
     * deletion must still release the address.
     */
    private static final String CNI =
            """
            #!/bin/sh
            config=$(cat)
            case $config in
            %s    *) namespace= ;;
            esac
            [ "$CNI_COMMAND" != DEL ] || [ -e "$namespace" ] || namespace=
            printf %%s "$config" | ${namespace:+nsenter --net=$namespace} %s/"${0##*/}"
            """;

    /**
     * Writes the scripts, and returns the one that stands for all CNI plugins.
     *
     * @param nodes the first one has the host's network
     */
    Path write(List<String> nodes) throws IOException {
        writeRunc(nodes.getFirst(), "");
        var cases = new StringBuilder();
        for (var node : nodes.subList(1, nodes.size())) {
            writeRunc(node, "nsenter --net=" + files.namespace(node));
            cases.append(
                    "    *'\"name\":\"kaptan-%s\"'*) namespace=%s ;;\n"
                            .formatted(node, files.namespace(node)));
        }
        return write(
                "cni", CNI.formatted(cases, ShellQuoting.quote(binaries.plugins().toString())));
    }

    private void writeRunc(String node, String enter) throws IOException {
        write(node, RUNC.formatted(ShellQuoting.quote(binaries.runc().toString()), enter, node));
    }

    private Path write(String name, String script) throws IOException {
        var file = files.wrapper(name);
        if (!Files.exists(file) || !Files.readString(file).equals(script)) {
            DurableFiles.write(file, script, DurableFiles.Mode.EXECUTABLE);
        }
        return file;
    }
}
