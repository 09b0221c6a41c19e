package dev.kaptan.standalone.run;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ListenPortChecker;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.state.ratis.ClusterTokenFile;

import java.io.IOException;
import java.util.List;

/** Checks that a single-node control plane can be expanded with further control plane nodes. */
public final class ControlPlaneExpansionCheck {

    private static final String STORE_TOKEN = "kaptan";

    private ControlPlaneExpansionCheck() {}

    /**
     * Returns the configuration of a multi-node control plane with this host as its first node.
     *
     * @throws UserException with a suggested fix, if other nodes cannot join the cluster
     */
    public static ControlPlaneConfig of(ClusterOptions options) throws IOException {
        var address = options.advertiseAddress();
        if (address == null) {
            throw new UserException(
                    "this cluster is not reachable from other hosts: restart it with kaptan up"
                        + " --apiserver-advertise-address and this host's address on your network");
        }
        if (options.etcd() != null) {
            throw new UserException(
                    "this cluster uses an external etcd: a multi-node control plane requires the"
                            + " built-in store");
        }
        if (options.stateMembers() > 1) {
            throw new UserException(
                    "the store has %d members on this host: a multi-node control plane runs one member per node, and must start from a cluster without --state-members"
                            .formatted(options.stateMembers()));
        }
        var member = options.storeMembers().getFirst();
        if (ListenPortChecker.isInUse(member.peerPort())) {
            throw new UserException(
                    "port %d, which other nodes use to reach the store, is in use: stop the process that listens on it"
                            .formatted(member.peerPort()));
        }
        var state = options.dataDirectory().resolve(member.directory());
        return new ControlPlaneConfig(
                address,
                options.port(),
                null,
                options.engine().podRange().toString(),
                ClusterTokenFile.of(state, STORE_TOKEN),
                List.of(),
                false);
    }
}
