package dev.kaptan.runtime.embedded;

import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.builtin.BuiltInImage;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Generates containerd's configuration file (version 2, which releases 1.3 to 2.x read). Has no
 * side effects.
 *
 * @param snapshotter stores the layers of images and containers
 * @param restrictOomScores whether to raise negative OOM scores to containerd's own, because a
 *     sandbox does not start if the host rejects its score
 * @param separateNodes whether runc runs through the {@link NodeWrappers}
 */
record ContainerdConfig(
        EngineDirectoryLayout files,
        EngineBinaries engineBinaries,
        List<String> nodes,
        Snapshotter snapshotter,
        boolean restrictOomScores,
        RegistrySettings registries,
        boolean separateNodes) {

    /**
     * The containerd snapshotter, which combines image layers with overlay mounts or, as a
     * fallback, by copying.
     */
    enum Snapshotter {
        OVERLAYFS("overlayfs"),
        NATIVE("native");

        private final String plugin;

        Snapshotter(String plugin) {
            this.plugin = plugin;
        }
    }

    /**
     * Returns the configuration as TOML. It defines one runtime handler per node, so that each node
     * can have its own CNI configuration.
     */
    String text() {
        return """
        version = 2
        root = %s
        state = %s
        disabled_plugins = [%s]

        [grpc]
        address = %s

        [plugins."io.containerd.internal.v1.opt"]
        path = %s

        [plugins."io.containerd.grpc.v1.cri"]
        sandbox_image = "%s"
        restrict_oom_score_adj = %s
        disable_hugetlb_controller = false%s
        stream_server_address = "127.0.0.1"
        stream_server_port = "0"

        [plugins."io.containerd.grpc.v1.cri".cni]
        bin_dir = %s
        conf_dir = %s

        [plugins."io.containerd.grpc.v1.cri".containerd]
        snapshotter = "%s"
        default_runtime_name = %s
        %s\
        """
                .formatted(
                        quoted(files.root()),
                        quoted(files.state()),
                        disabledPlugins(),
                        quoted(files.socket()),
                        quoted(files.directory().resolve("opt")),
                        BuiltInImage.PAUSE.reference(),
                        restrictOomScores,
                        Rootless.isEntered()
                                ? "\ndisable_apparmor = true"
                                : "", // only root may load a profile
                        quoted(files.cniLaunchers()),
                        quoted(files.network(nodes.getFirst())),
                        snapshotter.plugin,
                        quoted(nodes.getFirst()),
                        nodes.stream().map(this::handler).collect(Collectors.joining())
                                + registry()
                                + localPull());
    }

    /**
     * containerd 2.1 pulls through its transfer service, which cannot unpack for this snapshotter.
     */
    private String localPull() {
        return snapshotter == Snapshotter.NATIVE
                ? "[plugins.\"io.containerd.cri.v1.images\"]\nuse_local_image_pull = true\n"
                : "";
    }

    /** Returns nothing without settings, so that containerd's defaults apply. */
    private String registry() {
        if (registries.equals(RegistrySettings.NONE)) {
            return "";
        }
        var table = "[plugins.\"io.containerd.grpc.v1.cri\".registry";
        var text =
                new StringBuilder(
                        "%s]\nconfig_path = %s\n".formatted(table, quoted(files.registries())));
        new TreeMap<>(registries.hosts())
                .forEach((name, host) -> {
                    var login = host.login();
                    if (login != null) {
                        text.append(
                                "%s.configs.%s.auth]\nusername = %s\npassword = %s\n"
                                        .formatted(
                                                table,
                                                quoted(RegistryHostsWriter.server(name)),
                                                quoted(login.username()),
                                                quoted(login.password())));
                    }
                });
        return text.toString();
    }

    private String handler(String node) {
        var table =
                "[plugins.\"io.containerd.grpc.v1.cri\".containerd.runtimes.%s"
                        .formatted(quoted(node));
        return """

        %s]
        runtime_type = "io.containerd.runc.v2"
        cni_conf_dir = %s

        %s.options]
        BinaryName = %s
        Root = %s
        """
                .formatted(
                        table,
                        quoted(files.network(node)),
                        table,
                        quoted(separateNodes ? files.wrapper(node) : engineBinaries.runc()),
                        quoted(files.runc()));
    }

    private static String disabledPlugins() {
        return List.of(
                        "io.containerd.snapshotter.v1.aufs",
                        "io.containerd.snapshotter.v1.btrfs",
                        "io.containerd.snapshotter.v1.devmapper",
                        "io.containerd.snapshotter.v1.zfs",
                        "io.containerd.nri.v1.nri",
                        "io.containerd.tracing.processor.v1.otlp",
                        "io.containerd.internal.v1.tracing")
                .stream()
                .map(ContainerdConfig::quoted)
                .collect(Collectors.joining(", "));
    }

    /** Formats a TOML 1.0 basic string. */
    static String quoted(Object value) {
        var text = new StringBuilder("\"");
        for (char each : value.toString().toCharArray()) {
            if (Character.isISOControl(each)) {
                text.append("\\u%04x".formatted((int) each));
            } else {
                text.append(each == '"' || each == '\\' ? "\\" : "").append(each);
            }
        }
        return text.append('"').toString();
    }
}
