package dev.kaptan.runtime.docker.network;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.address.PodCidrs;

/** Selects the Docker network that Pods use. */
public sealed interface NetworkSettings {

    /**
     * A bridge that all nodes on this engine share.
     *
     * @param name the name of the Docker network, which is created if missing
     * @param clusterCidr its subnet, of which every node has a part; its first address is the
     *     host's
     */
    record SharedNetwork(String name, PodCidrs clusterCidr) implements NetworkSettings {

        public SharedNetwork {
            if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9_.-]*")) {
                throw new UserException("network name must be a plain word, is " + name);
            }
        }
    }

    /** The default bridge of an engine that is dedicated to this node. */
    record DefaultBridge() implements NetworkSettings {}
}
