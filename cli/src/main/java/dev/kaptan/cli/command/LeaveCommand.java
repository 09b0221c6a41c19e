package dev.kaptan.cli.command;

import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.datadir.ClusterSetting;
import dev.kaptan.cli.datadir.ConfigFile;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.members.MemberRemoval;
import dev.kaptan.cli.members.MembershipRequestException;
import dev.kaptan.cli.members.StoreMembershipClient;
import dev.kaptan.cli.pki.ClusterPki;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Callable;

/** Takes this machine's member out of a store that has others; the launcher's reset needs it. */
@Command(name = "leave", description = "Takes this machine out of the cluster's store")
public final class LeaveCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Option(names = "--state-port", description = "By default the stored one")
    private @Nullable Integer statePort;

    private final Duration patience;

    public LeaveCommand() {
        this(Duration.ofMinutes(1));
    }

    /**
     * @param patience with a store that refuses
     */
    public LeaveCommand(Duration patience) {
        this.patience = patience;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        var plane = ControlPlaneConfig.read(dataDirectory);
        if (plane == null) {
            return 0;
        }
        // The own member knows those that came after the last start.
        int port =
                statePort != null
                        ? statePort
                        : new ConfigFile(dataDirectory).readAnyFormat().number(ClusterSetting.STATE_PORT);
        var uris = new ArrayList<URI>();
        uris.add(URI.create("https://" + ClusterOptions.LOOPBACK + ":" + port));
        uris.addAll(plane.others());
        var pki = new ClusterPki(dataDirectory, Clock.systemUTC());
        try (var store = new StoreMembershipClient(ClusterOptions.store(uris, pki))) {
            if (plane.others().isEmpty() && !answers(store)) {
                return 0; // nobody ever joined
            }
            new MemberRemoval(store).from(plane.address(), patience);
            return 0;
        } catch (MembershipRequestException e) {
            throw new IllegalArgumentException(
                    "the other machines cannot let this one go without its vote: start it with"
                            + " ./kaptan up and reset it then, or say ./kaptan reset --force where"
                            + " they are gone for good (%s)".formatted(e.getMessage()),
                    e);
        }
    }

    private static boolean answers(StoreMembershipClient store) {
        try {
            store.list();
            return true;
        } catch (MembershipRequestException stopped) {
            return false;
        }
    }
}
