package dev.kaptan.standalone.run;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.store.members.MembershipRequestException;
import dev.kaptan.standalone.store.members.StoreMemberRemover;
import dev.kaptan.standalone.store.members.StoreMembershipClient;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;

/**
 * Removes this host's member from the store of a shared control plane.
 *
 * @param timeout how long to retry while the store rejects the removal
 */
public record LocalStoreMemberRemover(Path dataDirectory, Duration timeout) {

    /**
     * Removes the member; does nothing in a single-node control plane.
     *
     * @throws UserException if the store has no quorum
     */
    public void leave() throws IOException, InterruptedException {
        var plane = ControlPlaneConfig.read(dataDirectory);
        if (plane == null) {
            return;
        }
        // Contact the local member too: the saved list lacks members that joined since the last
        // start.
        int port = new ConfigFile(dataDirectory).readIfMarked().number(ClusterSetting.STATE_PORT);
        var uris = new ArrayList<URI>();
        uris.add(URI.create("https://" + ClusterOptions.LOOPBACK + ":" + port));
        uris.addAll(plane.others());
        var pki = new ClusterPki(dataDirectory, Clock.systemUTC());
        try (var store = new StoreMembershipClient(ClusterOptions.store(uris, pki))) {
            if (plane.others().isEmpty() && !isReachable(store)) {
                return; // no other member ever joined
            }
            new StoreMemberRemover(store).remove(plane.address(), timeout);
        } catch (MembershipRequestException e) {
            throw new UserException(
                    "the other members have no quorum to remove this one: start it with kaptan up and then reset it, or use kaptan reset --force if they are permanently gone (%s)"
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
