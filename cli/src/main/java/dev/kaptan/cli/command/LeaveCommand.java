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

/** Removes this host's member from a multi-member store. Used by the launcher's reset command. */
@Command(name = "leave", description = "Remove this host's member from the cluster's store")
public final class LeaveCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Option(names = "--state-port", description = "Defaults to the saved value")
    private @Nullable Integer statePort;

    private final Duration timeout;

    public LeaveCommand() {
        this(Duration.ofMinutes(1));
    }

    /**
     * @param timeout how long to retry while the store rejects the removal
     */
    public LeaveCommand(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        var plane = ControlPlaneConfig.read(dataDirectory);
        if (plane == null) {
            return 0;
        }
        // Only the local member knows about members that joined after the last start.
        int port =
                statePort != null
                        ? statePort
                        : new ConfigFile(dataDirectory)
                                .readAnyFormat()
                                .number(ClusterSetting.STATE_PORT);
        var uris = new ArrayList<URI>();
        uris.add(URI.create("https://" + ClusterOptions.LOOPBACK + ":" + port));
        uris.addAll(plane.others());
        var pki = new ClusterPki(dataDirectory, Clock.systemUTC());
        try (var store = new StoreMembershipClient(ClusterOptions.store(uris, pki))) {
            if (plane.others().isEmpty() && !isReachable(store)) {
                return 0; // no other member ever joined
            }
            new MemberRemoval(store).remove(plane.address(), timeout);
            return 0;
        } catch (MembershipRequestException e) {
            throw new IllegalArgumentException(
                    "the other members have no quorum to remove this one: start it with ./kaptan up and then reset it, or use ./kaptan reset --force if they are permanently gone (%s)"
                            .formatted(e.getMessage()),
                    e);
        }
    }

    private static boolean isReachable(StoreMembershipClient store) {
        try {
            store.list();
            return true;
        } catch (MembershipRequestException stopped) {
            return false;
        }
    }
}
