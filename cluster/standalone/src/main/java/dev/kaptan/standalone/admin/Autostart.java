package dev.kaptan.standalone.admin;

import dev.kaptan.linux.Rootless;
import dev.kaptan.service.NativeImage;
import dev.kaptan.standalone.config.manifests.ManifestsOptionHandler;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.platform.BootService;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Starts a cluster when the host boots. */
public final class Autostart {
    /**
     * The environment variables to save for the systemd unit, which does not inherit the user's
     * environment.
     */
    private static final Pattern VARIABLES =
            Pattern.compile(
                    "KAPTAN_(DIST|HEAP|TIERED|NO_AOT|LOGGING_FORMAT)|DOCKER_HOST|SSL_CERT_(FILE|DIR)|XDG_(DATA|CACHE)_HOME|(?i:(https?|no)_proxy)");

    private static final int STICKY = 01000;

    private static final int GROUP_WRITABLE = 020;

    private static final int WORLD_WRITABLE = 02;

    private Autostart() {}

    public static void disable(ClusterHandle cluster) throws IOException, InterruptedException {
        cluster.bootService().uninstall();
        if (cluster.exists()) {
            Files.deleteIfExists(cluster.layout().bootEnvironment());
        }
    }

    /** Installs the service on a new host of a cluster, which also works without it. */
    public static void tryInstall(ClusterHandle cluster) throws InterruptedException {
        try {
            report(cluster, install(cluster, environment()));
        } catch (IOException | IllegalArgumentException e) {
            System.out.println(
                    "Warning: this node does not start at boot, because " + e.getMessage());
        }
    }

    /** Makes an installed service start this installation, which an upgrade may have moved. */
    static void retarget(ClusterHandle cluster) throws IOException, InterruptedException {
        if (cluster.bootService().hasOtherCommand(startCommand(cluster))) {
            install(cluster, null).forEach(System.out::println);
        }
    }

    /** Prints whether the cluster starts at boot. */
    public static void report(ClusterHandle cluster, List<String> warnings) throws IOException {
        var unit = cluster.bootService().installedAt();
        System.out.println(
                unit == null
                        ? "This cluster does not start at boot: "
                                + cluster.command("autostart on")
                                + " changes that."
                        : "This cluster starts at boot, with the options in %s (%s)."
                                .formatted(cluster.layout().config(), unit));
        warnings.forEach(System.out::println);
    }

    /** Saves the options and installs the service. Returns warnings. */
    public static List<String> enable(ClusterHandle cluster, Map<ClusterSetting, String> flags)
            throws IOException, InterruptedException {
        var layout = cluster.layout();
        cluster.require(cluster.isJoinedNode() ? layout.membership() : layout.pki());

        ManifestsOptionHandler.requireExisting(flags.get(ClusterSetting.MANIFESTS));
        DataDirectoryMarker.claim(cluster.directory());
        var config = new ConfigFile(cluster.directory());
        config.write(config.read().with(flags));
        return install(cluster, environment());
    }

    private static Map<String, String> environment() {
        var environment = new HashMap<>(System.getenv());
        environment.keySet().removeIf(VARIABLES.asMatchPredicate().negate());
        environment.values().removeIf(String::isEmpty);
        if (!NativeImage.ACTIVE) {
            environment.put("JAVA_HOME", System.getProperty("java.home"));
        }
        return environment;
    }

    private static List<String> startCommand(ClusterHandle cluster) {
        return command(
                cluster,
                cluster.isJoinedNode() && !cluster.hasSharedControlPlane() ? "join" : "up");
    }

    private static List<String> install(
            ClusterHandle cluster, @Nullable Map<String, String> environment)
            throws IOException, InterruptedException {
        var layout = cluster.layout();
        var warnings =
                new ArrayList<>(
                        cluster.bootService()
                                .install(
                                        new BootService.Spec(
                                                startCommand(cluster),
                                                command(cluster, "down", "--keep-pods"),
                                                layout.supervisorPid(),
                                                layout.bootEnvironment(),
                                                environment)));
        var replaceable =
                Platform.current().isRoot() && !Rootless.isEntered()
                        ? replaceableByOthers(cluster)
                        : Set.<String>of();
        if (!replaceable.isEmpty()) {
            warnings.add(
                    "Warning: other users can become root by replacing what root runs at boot: "
                            + String.join(" ", replaceable));
        }
        return warnings;
    }

    private static List<String> command(ClusterHandle cluster, String... arguments) {
        var command = new ArrayList<>(List.of(cluster.installation().script().toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data-dir", cluster.directory().toString()));
        return command;
    }

    private static Set<String> replaceableByOthers(ClusterHandle cluster) throws IOException {
        var installation = cluster.installation();
        var found = new TreeSet<String>();
        var inputs =
                List.of(
                        installation.script(),
                        installation.script().resolveSibling("tools"),
                        installation.home().resolve("bin"),
                        installation.lib(),
                        installation.commandLines().program(),
                        cluster.layout().bootEnvironment());
        for (var input : inputs) {
            for (var path = input; path != null; path = path.getParent()) {
                if (Files.exists(path) && isWritableByOthers(path)) {
                    found.add(path.toString());
                }
            }
        }
        return found;
    }

    private static boolean isWritableByOthers(Path path) throws IOException {
        int mode = (Integer) Files.getAttribute(path, "unix:mode");
        boolean otherGroup =
                (mode & GROUP_WRITABLE) != 0 && !Files.getAttribute(path, "unix:gid").equals(0);
        return !Files.getAttribute(path, "unix:uid").equals(0)
                || ((mode & STICKY) == 0 && ((mode & WORLD_WRITABLE) != 0 || otherGroup));
    }
}
