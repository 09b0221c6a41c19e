package dev.kaptan.standalone.platform.rootless;

import dev.kaptan.linux.Enclosure;
import dev.kaptan.service.Program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Creates and removes an {@link Enclosure}. That needs root. */
public final class EnclosureNamespaces {

    /** Has a session of its own, so that it survives a signal to the command's process group. */
    private static final String KEEPER =
            """
            directory=$1 cgroup=$2
            shift 2
            trap : HUP INT TERM
            mkdir -m 700 "$directory" "$directory/tmp" || exit 1
            unshare --mount --pid --ipc --uts --fork --kill-child --mount-proc --propagation=slave "$@"
            code=$?
            find "/sys/fs/cgroup/$cgroup" /sys/fs/cgroup/*/"$cgroup" -depth -type d -delete 2>/dev/null
            rm -rf --one-file-system "$directory"
            exit $code
            """;

    /**
     * The first process, which reaps the daemons. The directories that the engine writes to become
     * private, with links to the host's other entries.
     */
    private static final String INIT =
            """
            stage=$1/stage network=$2 uplink=$3
            shift 3
            cover() {
                mount -n -t tmpfs -o mode=755 tmpfs "$stage"
                cd "$stage"
                mkdir .host
                mount -n --rbind "$1" .host
                ln -s .host/* .
                rm -f cni containerd kaptan kaptan-rootless kubelet mount netns xtables.lock
                cd /
                mount -n --move "$stage" "$1"
            }
            (
                set -e
                mkdir "$stage"
                cover /var/lib
                cover /run
                mkdir /run/netns
                : >"$network"
                mount -n --rbind /sys/fs/cgroup "$stage"
                unshare --net="$network" mount -n -t sysfs sysfs /sys
                mount -n --move "$stage" /sys/fs/cgroup
                [ -z "$uplink" ] || sh -c "$uplink" kaptan "$network" pasta /dev/stdout >/dev/null 2>/run/pasta.log ||
                    { echo "kaptan: pasta does not start: $(tail -n 1 /run/pasta.log)" >&2; exit 1; }
                mount -n --make-rshared /
            )
            [ $? = 0 ] || exit 1
            nsenter --net="$network" "$@"
            exit $?
            """;

    private EnclosureNamespaces() {}

    /**
     * Returns what precedes a command to run it in a new enclosure.
     *
     * @param directory exists only while the command runs
     * @param cgroup the name of a top-level cgroup to remove afterwards
     */
    public static List<String> enter(Path directory, String cgroup, boolean egress) {
        var path = directory.toString();
        return List.of(
                "setsid",
                "--wait",
                "sh",
                "-c",
                KEEPER,
                "kaptan",
                path,
                cgroup,
                "sh",
                "-c",
                INIT,
                "kaptan",
                path,
                Enclosure.NETWORK.toString(),
                egress ? Uplink.SCRIPT : "");
    }

    /** Shows a directory at another path, until the enclosure of this process ends. */
    public static void bind(Path source, Path target) throws IOException, InterruptedException {
        var result =
                Program.of("mount", "-n", "--bind", source.toString(), target.toString()).await();
        if (!result.succeeded()) {
            throw new IOException(result.reason());
        }
    }
}
