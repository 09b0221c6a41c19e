package dev.kaptan.cli.command.run;

import dev.kaptan.cli.options.ClusterFileOption;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.cli.options.PassphraseOptions;
import dev.kaptan.cli.options.SharedVolumeOptions;
import dev.kaptan.cli.options.StartOptions;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.admin.ClusterPlace;
import dev.kaptan.standalone.admin.Requirement;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Starts a cluster in the background and waits until it is ready. */
@Command(
        name = "up",
        description = {
            "Create or start a cluster and wait until it is ready.",
            "The options are saved in config.yaml in the data directory, and later starts use them."
                + " The value none resets an option. If the cluster runs with other options, it"
                + " restarts while its Pods keep running. A supervisor restarts the cluster if it"
                + " crashes or stops responding."
        },
        footer = {
            "  kaptan up",
            "  kaptan up --engine simulated --nodes 3",
            "  kaptan up --config kind.yaml",
            "  kaptan up --name staging --manifests ./deploy",
            "  kaptan up --name test-1 --from prepared.kaptan"
        },
        modelTransformer = ConfigFlags.class)
@ClusterAccess(ClusterAccess.Need.START)
public final class UpCommand implements Callable<Integer> {

    @Mixin private StartOptions options = new StartOptions();

    @SuppressWarnings("UnusedVariable")
    @Mixin
    private ClusterFileOption file = new ClusterFileOption();

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Create the cluster as a clone of one that kaptan snapshot export has saved")
    private @Nullable Path from;

    @Option(
            names = "--require",
            split = ",",
            paramLabel = "WHAT",
            description =
                    "Fail unless every node enforces these: limits, network-policy. It is not"
                            + " saved")
    private List<String> required = List.of();

    @Mixin private PassphraseOptions passphrase = new PassphraseOptions();

    @Mixin private SharedVolumeOptions sharing = new SharedVolumeOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var request = options.request();
        var requirements = required.stream().map(Requirement::parse).toList();
        if (!requirements.isEmpty() && request.foreground()) {
            throw new UserException("--require cannot be combined with --foreground");
        }
        request.check();
        var cluster = request.cluster();
        if (cluster.isJoinedNode()) {
            throw new UserException(
                    "this host is a node of another cluster: %s starts it, and %s leaves that cluster"
                            .formatted(cluster.command("join"), cluster.command("reset")));
        }
        if (from != null) {
            request = request.from(from, () -> passphrase.read(false, ""), sharing.isAgreed());
        }
        int code = options.complete(request, ClusterPlace.of(request).start(request));
        if (code == 0 && !requirements.isEmpty()) {
            Requirement.checkAll(requirements, cluster);
        }
        return code;
    }

    /** Reads only the manifest, so that it asks for no passphrase. */
    public boolean clonesSimulatedCluster() throws IOException {
        return from != null
                && ClusterMetadata.SIMULATED.equals(
                        SnapshotFile.open(from)
                                .requireExport()
                                .options()
                                .get(ClusterSetting.ENGINE.key()));
    }
}
