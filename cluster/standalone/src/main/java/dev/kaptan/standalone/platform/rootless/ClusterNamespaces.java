package dev.kaptan.standalone.platform.rootless;

import dev.kaptan.linux.CFunction;
import dev.kaptan.linux.ProcessDefaults;
import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.host.RootlessFiles;
import dev.kaptan.service.Program;
import dev.kaptan.standalone.platform.ExternalPrograms;
import dev.kaptan.standalone.platform.Platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The user, mount, IPC and UTS namespaces of a cluster, held open by this process. No process
 * exists only to keep them: they end with the last one in them, and so does the network namespace
 * that is mounted there.
 *
 * @param options the options of nsenter(1) that name their descriptors
 */
public record ClusterNamespaces(List<String> options) {
    /** Where the host's cgroups stay visible. */
    static final Path HOST_CGROUPS = Rootless.DIRECTORY.resolve("host-cgroups");

    /**
     * Gives the engine the places that it writes to, and keeps the host's other files there. {@code
     * /var/lib} is read-only, because a hostPath volume there would be lost with the namespaces.
     */
    private static final String SET_UP =
            """
            cover() {
                cd "$1" && mount -n -t tmpfs -o mode=755 tmpfs "$1"
                for name in *; do
                    case $name in %3$s) continue ;; esac
                    if [ -L "$name" ]; then cp -P "./$name" "$1/" && continue; fi
                    if [ -d "$name" ]; then mkdir "$1/$name"; else : >"$1/$name"; fi
                    mount -nc --rbind "./$name" "$1/$name" 2>/dev/null || rm -d "$1/$name"
                done
            }
            cover /var/lib
            mkdir /var/lib/cni
            mount -n --rbind /run /var/lib/cni
            cover /run
            mkdir -p %4$s
            mount -n --move /var/lib/cni %4$s
            printf %%s '%5$s' >%6$s
            mount -n -t tmpfs -o mode=755 tmpfs /var/lib/cni
            mount -n -o remount,bind,ro /var/lib
            mkdir -p /run/netns %1$s
            : >%2$s
            unshare --net=%2$s true
            mount -n --rbind /sys/fs/cgroup %1$s
            nsenter --net=%2$s sh -c 'mount -n -t sysfs sysfs /sys 2>/dev/null || mount -n -t sysfs -o ro sysfs /sys'
            mount -n --rbind %1$s /sys/fs/cgroup
            mount -n --make-rshared /
            """;

    /** Returns the namespaces of the first process that has others than this one. */
    public static Optional<ClusterNamespaces> of(Stream<ProcessHandle> processes) {
        return processes.flatMap(process -> open(process.pid()).stream()).findFirst();
    }

    private static Optional<ClusterNamespaces> open(long pid) {
        var process = Path.of("/proc", Long.toString(pid));
        if (!Files.isDirectory(Path.of(process + "/root" + Rootless.DIRECTORY))) {
            return Optional.empty();
        }
        var options = new ArrayList<String>();
        for (var type : List.of("user", "mnt", "ipc", "uts")) {
            long descriptor = CFunction.OPEN.call(process + "/ns/" + type, 0); // it survives exec
            if (descriptor < 0) {
                return Optional.empty();
            }
            options.add(
                    "--%s=/proc/self/fd/%d".formatted(type.replace("mnt", "mount"), descriptor));
        }
        return Optional.of(new ClusterNamespaces(options));
    }

    /**
     * Creates new namespaces.
     *
     * @throws IOException with what the host must allow, in one line
     */
    public static ClusterNamespaces create() throws IOException, InterruptedException {
        if (!ExternalPrograms.isInstalled("unshare") || !ExternalPrograms.isInstalled("nsenter")) {
            throw new IOException(
                    "the programs unshare and nsenter are missing: install util-linux");
        }
        var holder =
                new ProcessBuilder(
                                "unshare",
                                "--user",
                                "--mount",
                                "--ipc",
                                "--uts",
                                "--propagation=slave",
                                "sh",
                                "-c",
                                "echo && exec cat")
                        .redirectErrorStream(true)
                        .start();
        try {
            setUp(holder);
            return open(holder.pid()).orElseThrow(() -> new IOException("they cannot be opened"));
        } catch (IOException e) {
            throw new IOException(
                    "this host denies you the namespaces of a container (%s): %s"
                            .formatted(e.getMessage(), remedy(Path.of("/proc/sys"))),
                    e);
        } finally {
            holder.destroyForcibly().waitFor();
        }
    }

    private static void setUp(Process holder) throws IOException, InterruptedException {
        var error = holder.inputReader(StandardCharsets.UTF_8).readLine();
        if (!"".equals(error)) {
            throw new IOException(String.valueOf(error));
        }
        for (var ids : SubordinateIds.values()) {
            ids.mapFor(holder.pid());
        }
        var result =
                Program.of(
                                "nsenter",
                                "--target=" + holder.pid(),
                                "--user",
                                "--mount",
                                "--preserve-credentials",
                                "sh",
                                "-ec",
                                SET_UP.formatted(
                                        HOST_CGROUPS,
                                        Rootless.NETWORK,
                                        String.join(" | ", RootlessFiles.PRIVATE_NAMES),
                                        RootlessFiles.HOST_RUN,
                                        RootlessFiles.rootMount(),
                                        Rootless.HostFact.ROOT_MOUNT.file()))
                        .await();
        if (!result.succeeded()) {
            throw new IOException(result.output().strip().lines().findFirst().orElse("no message"));
        }
    }

    /** Returns the command that grants user namespaces, given the kernel's settings. */
    static String remedy(Path settings) {
        for (var fix :
                List.of(
                        "kernel.apparmor_restrict_unprivileged_userns=0",
                        "kernel.unprivileged_userns_clone=1",
                        "user.max_user_namespaces=15000")) {
            var setting = fix.split("=", 2);
            var current = firstLine(settings.resolve(setting[0].replace('.', '/')));
            if (current.isPresent() && current.get().equals("0") != setting[1].equals("0")) {
                return "allow them with echo %s | sudo tee -a /etc/sysctl.d/60-kaptan.conf && sudo sysctl --system"
                        .formatted(fix);
            }
        }
        return "if this is a container, start it with --security-opt seccomp=unconfined"
                + " --security-opt apparmor=unconfined --security-opt systempaths=unconfined"
                + " --device /dev/net/tun";
    }

    private static Optional<String> firstLine(Path file) {
        try {
            return Files.readAllLines(file).stream().findFirst();
        } catch (IOException otherKernel) {
            return Optional.empty();
        }
    }

    /**
     * Replaces this process with a command in the namespaces, in the same working directory.
     *
     * @param clusterNetwork false to stay on the host's network
     */
    public void execute(List<String> command, boolean clusterNetwork) throws IOException {
        var line = new ArrayList<>(List.of("/usr/bin/env", "nsenter", "--preserve-credentials"));
        line.addAll(options);
        if (clusterNetwork) {
            line.addAll(List.of("nsenter", "--net=" + Rootless.NETWORK));
        }
        line.addAll(
                List.of(
                        "sh",
                        "-c",
                        "cd \"$0\" && exec \"$@\"",
                        ProcessDefaults.workingDirectory().toString()));
        line.addAll(command);
        Platform.current().replaceProcess(line);
    }
}
