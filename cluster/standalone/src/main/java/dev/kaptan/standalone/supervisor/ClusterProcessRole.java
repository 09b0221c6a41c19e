package dev.kaptan.standalone.supervisor;

/** The components that a cluster's JVM runs. */
public enum ClusterProcessRole {
    /** The control plane and the nodes of this host. */
    CLUSTER("run"),
    /** Only the node agent of a host that joined another cluster. */
    NODE("node"),
    /** Only the key-value store, without an API server. */
    STORE("run-store");

    private final String command;

    ClusterProcessRole(String command) {
        this.command = command;
    }

    /** Returns the hidden CLI command that runs this role. */
    String command() {
        return command;
    }
}
