package dev.kaptan.cli.cluster;

import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.ListenPorts;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.state.ratis.ClusterToken;

import java.io.IOException;
import java.util.List;

/** Decides whether other machines can serve a cluster, too, that one machine has served alone. */
public final class ControlPlaneExpansion {

    private static final String STORE_TOKEN = "kaptan";

    private ControlPlaneExpansion() {}

    /**
     * The control plane that begins on this machine.
     *
     * @throws IllegalArgumentException that says what to do, if others cannot join the cluster
     */
    public static ControlPlaneConfig of(ClusterOptions options) throws IOException {
        var address = options.advertiseAddress();
        if (address == null) {
            throw new IllegalArgumentException(
                    "no other machine reaches this cluster: start it again with ./kaptan up"
                            + " --apiserver-advertise-address and this machine's address in your"
                            + " network");
        }
        if (options.etcd() != null) {
            throw new IllegalArgumentException(
                    "the store of this cluster is an etcd of yours: a control plane on several"
                            + " machines needs a store of Kaptan's own");
        }
        if (options.stateMembers() > 1) {
            throw new IllegalArgumentException(
                    "the store has %d members on this machine: a control plane on several machines has one on each, and begins with a cluster without --state-members"
                            .formatted(options.stateMembers()));
        }
        var member = options.storeMembers().getFirst();
        if (ListenPorts.isTaken(member.peerPort())) {
            throw new IllegalArgumentException(
                    "port %d is taken, by which the other machines reach the store: stop what listens there"
                            .formatted(member.peerPort()));
        }
        var state = options.dataDirectory().resolve(member.directory());
        return new ControlPlaneConfig(
                address,
                options.port(),
                null,
                options.engine().podRange().toString(),
                ClusterToken.of(state, STORE_TOKEN),
                List.of(),
                false);
    }
}
