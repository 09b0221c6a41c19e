package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates one real container before containerd starts, so that a node is Ready only if it can start
 * a Pod. containerd itself starts on hosts that allow none.
 */
record ContainerProbe(EngineDirectoryLayout files) {
    /** It is compact, like containerd's, for the scripts of {@link NodeWrappers}. */
    private static final String CONFIG =
            """
            {"ociVersion":"1.0.2","root":{"path":"rootfs"},"process":{"cwd":"/","args":["/proc/self/exe"]},
            "mounts":[{"destination":"/proc","type":"proc","source":"proc"},
            {"destination":"/dev","type":"tmpfs","source":"tmpfs"},
            {"destination":"/dev/pts","type":"devpts","source":"devpts","options":["newinstance","mode=0620","gid=5"]},
            {"destination":"/sys","type":"sysfs","source":"sysfs","options":["nosuid","noexec","nodev","ro"]}],
            "linux":{"cgroupsPath":"/%s/probe","namespaces":[{"type":"pid"},{"type":"ipc"},{"type":"uts"},{"type":"mount"},{"type":"network"}]}}
            """;

    /**
     * The container never runs its program. It would keep a pipe open, so its output is a file.
     * With {@code --force}, runc sleeps for 100 ms.
     */
    private static final String SCRIPT =
            """
            runc() { "$0" --root "$bundle/state" "$@"; }
            bundle=$1
            [ ! -d "$bundle/state" ] || runc delete --force probe 2>/dev/null
            runc create --bundle "$bundle" --pid-file "$bundle/pid" probe </dev/null >"$bundle/log" 2>&1 || { cat "$bundle/log"; exit 1; }
            kill -9 "$(cat "$bundle/pid")"
            runc delete probe || runc delete --force probe || true
            """;

    /**
     * @throws dev.kaptan.runtime.ContainerRuntimeException with runc's error and what to do
     */
    void run(Path runc) throws IOException {
        var bundle = files.directory().resolve("probe");
        Files.createDirectories(bundle.resolve("rootfs"));
        DurableFiles.write(bundle.resolve("config.json"), CONFIG.formatted(files.cgroup()));
        var result = Program.of("sh", "-c", SCRIPT, runc.toString(), bundle.toString()).run();
        FileTrees.delete(bundle);
        if (!result.succeeded()) {
            throw EngineSetupErrors.unavailable(
                    "this host cannot create a container (%s): if Kaptan runs in a container, start that with --privileged; or use --engine simulated"
                            .formatted(result.reason().replaceAll("^time=.* msg=\"|\"$|\\\\", "")));
        }
    }
}
