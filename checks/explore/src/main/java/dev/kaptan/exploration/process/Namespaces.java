package dev.kaptan.exploration.process;

import dev.kaptan.cluster.memory.IdleWait;
import dev.kaptan.observation.process.OutputTail;
import dev.kaptan.observation.process.ProcessTree;
import dev.kaptan.observation.process.Sandbox;
import dev.kaptan.service.CpuQuota;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Linux namespaces that this host lets an operator have, found by trying them. */
final class Namespaces {
    static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

    /** pasta drops the capabilities to open a namespace of root, so it gets that as its input. */
    private static final List<String> AS_ROOT =
            List.of(
                    "--runas",
                    "0",
                    "--no-netns-quit",
                    "--netns-only",
                    "--netns",
                    "/proc/self/fd/0");

    private static final Duration TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(10));
    private static final List<String> AS_USER =
            List.of("--user", "--map-current-user", "--keep-caps");

    /**
     * Takes an empty directory, pairs of a target and a source, {@code --} and a command. The host
     * must not change, so a directory that lacks a target is covered by a tmpfs with links to all
     * that it has.
     */
    private static final String MOUNT_SCRIPT =
            """
            cover() (
                covered=$1
                mount -n -t tmpfs -o mode=755 tmpfs "$0" && cd "$0" && mkdir .kaptan-host &&
                    mount -n --rbind "$covered" .kaptan-host || exit
                set --
                for each in .kaptan-host/* .kaptan-host/.[!.]*; do [ ! -L "$each" ] || set -- "$@" "$each"; done
                [ $# = 0 ] || cp -P "$@" . # a relative link must start from the same place
                ln -s .kaptan-host/* .kaptan-host/.[!.]* . 2>/dev/null
                rm -f '*' '.[!.]*'
                [ "$covered" != / ] || PATH=$PATH:/usr/sbin:/sbin exec pivot_root . .kaptan-host
                mount -n --move . "$covered"
            )
            place() {
                parent=$1
                while [ ! -e "${parent:=/}" ]; do missing=$parent parent=${parent%/*}; done
                if [ "$parent" != "$1" ]; then
                    [ -e "$parent/.kaptan-host" ] || cover "$parent" || return
                    rm -f "$missing" # a dangling link, which would lead to the host
                    if [ -d "$2" ]; then mkdir -p "$1"; else mkdir -p "${1%/*}/" && true >"$1"; fi
                fi
                mount -n --bind "$2" "$1"
            }
            while [ "$1" != -- ]; do
                place "$1" "$2" || echo "kaptan: cannot mount $1" >&2
                shift 2
            done
            shift
            exec "$@"
            """;

    /** The options that give {@code unshare} its permissions; null if none do. */
    private final @Nullable List<String> permissions;

    Namespaces(Sandbox sandbox) {
        permissions =
                Stream.of(List.<String>of(), AS_USER)
                        .filter(each ->
                                succeeds(
                                        mounting(
                                                each,
                                                sandbox,
                                                Map.of(),
                                                List.of(
                                                        "test",
                                                        SERVICE_ACCOUNT,
                                                        "-ef",
                                                        sandbox.serviceAccount().toString()))))
                        .findFirst()
                        .orElse(null);
    }

    private static boolean succeeds(List<String> command) {
        try {
            var tree = new ProcessTree(new ProcessBuilder(command), new OutputTail());
            try {
                return tree.onExit()
                                .completeOnTimeout(-1, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                                .join()
                        == 0;
            } finally {
                tree.kill();
            }
        } catch (IOException notInstalled) {
            return false;
        }
    }

    boolean areAvailable() {
        return permissions != null;
    }

    /**
     * Returns a command that runs another with the sandbox's ServiceAccount and further files in
     * the places that they have in a Pod, if the host allows it.
     *
     * @param files a file or directory of this host for each absolute path
     */
    List<String> withFiles(Sandbox sandbox, Map<String, Path> files, List<String> command) {
        return permissions == null ? command : mounting(permissions, sandbox, files, command);
    }

    /**
     * In a session of its own, an operator does not get the terminal's Ctrl-C, which would look
     * like a crash.
     */
    private static List<String> mounting(
            List<String> options, Sandbox sandbox, Map<String, Path> files, List<String> command) {
        var all = new TreeMap<String, Path>(); // a directory comes before what is in it
        files.forEach((target, source) -> all.put(Path.of(target).normalize().toString(), source));
        all.put(SERVICE_ACCOUNT, sandbox.serviceAccount());
        return words(
                List.of("setsid", "unshare", "--mount"),
                options,
                List.of("/bin/sh", "-c", MOUNT_SCRIPT, sandbox.mountPoint().toString()),
                all.entrySet().stream()
                        .flatMap(each -> Stream.of(each.getKey(), each.getValue().toString()))
                        .toList(),
                List.of("--"),
                command);
    }

    @SafeVarargs
    private static List<String> words(List<String>... parts) {
        var words = new ArrayList<String>();
        for (var part : parts) {
            words.addAll(part);
        }
        return words;
    }

    /**
     * A network namespace in which an operator has its ports to itself. With <a
     * href="https://passt.top">pasta</a>, it still reaches other hosts and the listeners on this
     * one.
     *
     * @param entry the words before a command that runs in it
     * @param webhookPort the port of this host that leads to the operator's webhooks
     */
    record Network(ProcessTree holder, ProcessTree pasta, List<String> entry, int webhookPort)
            implements AutoCloseable {
        @Override
        public void close() {
            pasta.kill();
            holder.kill();
        }
    }

    /**
     * @param apiPort must be reachable from within
     * @param own the operator's ports, which stay free even if something on this host has them
     * @throws IOException if the host does not allow it, or has no pasta
     */
    Network newNetwork(int apiPort, int webhookPort, Set<Integer> own) throws IOException {
        if (permissions == null) {
            throw new IOException("this host allows no namespaces");
        }
        boolean root = permissions.isEmpty();
        var started = new ArrayList<ProcessTree>();
        try {
            var output = new OutputTail();
            var holder =
                    new ProcessTree(
                            new ProcessBuilder(
                                    words(
                                            List.of("setsid", "unshare", "--net"),
                                            permissions,
                                            List.of(
                                                    "/bin/sh",
                                                    "-c",
                                                    "echo ready; exec sleep 2147483647"))),
                            output);
            started.add(holder);
            await(holder, output, () -> output.text().equals("ready"));
            var pid = Long.toString(holder.pid());
            int outerPort = freePort();
            var forwarded =
                    ProcessTree.portsInNamespaceOf(ProcessHandle.current()).stream()
                            .filter(each -> each != webhookPort && !own.contains(each))
                            .map(String::valueOf)
                            .collect(Collectors.joining(","));
            var options =
                    List.of(
                            "setsid",
                            "pasta",
                            "--foreground",
                            "--quiet",
                            "--config-net",
                            "-T",
                            forwarded,
                            "-u",
                            "none",
                            "-t",
                            "127.0.0.1/" + outerPort + ":" + webhookPort);
            var command = new ProcessBuilder(words(options, root ? AS_ROOT : List.of(pid)));
            var pasta =
                    new ProcessTree(
                            command.redirectInput(new File("/proc/" + pid + "/ns/net")), output);
            started.add(pasta);
            await(pasta, output, () -> holder.portsInNamespace().contains(apiPort));
            var entry =
                    words(
                            List.of("nsenter", "--net", "--target", pid),
                            root ? List.of() : List.of("--user", "--preserve-credentials"));
            started.clear();
            return new Network(holder, pasta, entry, outerPort);
        } finally {
            started.forEach(ProcessTree::kill);
        }
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static void await(ProcessTree process, OutputTail output, BooleanSupplier ready)
            throws IOException {
        var exit = process.onExit();
        IdleWait.poll(
                () -> exit.isDone() || ready.getAsBoolean() ? List.of() : List.of("starting"),
                TIMEOUT);
        if (exit.isDone() || !ready.getAsBoolean()) {
            throw new IOException(
                    output.text()
                            .lines()
                            .filter(line -> !line.endsWith("to syslog"))
                            .reduce("a network namespace does not start", (earlier, last) -> last));
        }
    }
}
