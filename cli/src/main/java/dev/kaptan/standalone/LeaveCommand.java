package dev.kaptan.standalone;

import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.Setting;
import dev.kaptan.standalone.join.ControlPlane;
import dev.kaptan.standalone.members.Departure;
import dev.kaptan.standalone.members.MembersFailure;
import dev.kaptan.standalone.members.StoreMembers;
import dev.kaptan.standalone.pki.ClusterPki;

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
final class LeaveCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Option(names = "--state-port", description = "By default the stored one")
    private @Nullable Integer statePort;

    private final Duration patience;

    LeaveCommand() {
        this(Duration.ofMinutes(1));
    }

    /**
     * @param patience with a store that refuses
     */
    LeaveCommand(Duration patience) {
        this.patience = patience;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        var plane = ControlPlane.read(dataDirectory);
        if (plane == null) {
            return 0;
        }
        // The own member knows those that came after the last start.
        int port =
                statePort != null
                        ? statePort
                        : new ConfigFile(dataDirectory).readAnyFormat().number(Setting.STATE_PORT);
        var uris = new ArrayList<URI>();
        uris.add(URI.create("https://" + ClusterOptions.LOOPBACK + ":" + port));
        uris.addAll(plane.others());
        var pki = new ClusterPki(dataDirectory, Clock.systemUTC());
        try (var store = new StoreMembers(ClusterOptions.store(uris, pki))) {
            if (plane.others().isEmpty() && !answers(store)) {
                return 0; // nobody ever joined
            }
            new Departure(store).from(plane.address(), patience);
            return 0;
        } catch (MembersFailure e) {
            throw new IllegalArgumentException(
                    "the other machines cannot let this one go without its vote: start it with"
                            + " ./kaptan up and reset it then, or say ./kaptan reset --force where"
                            + " they are gone for good (%s)".formatted(e.getMessage()),
                    e);
        }
    }

    private static boolean answers(StoreMembers store) {
        try {
            store.list();
            return true;
        } catch (MembersFailure stopped) {
            return false;
        }
    }
}
