package dev.kaptan.standalone.admin;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What a command needs of its cluster, from which a {@link ClusterPlace} decides where it runs. A
 * command that uses only the administrator's credentials, or no cluster, declares nothing.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ClusterAccess {
    Need value();

    /** The needs of commands. */
    enum Need {
        /** Files of the data directory that belong to the user, or its processes. */
        OWN_FILES,
        /** The files of Pods, and the cluster's network. */
        NODES,
        /** Like {@link #NODES}, for a command that must work whatever has happened to the host. */
        DIAGNOSIS,
        /** The files of Pods, and the host's network, to choose ports or to download. */
        NODE_FILES,
        /** It calls {@link ClusterPlace#start} or {@link ClusterPlace#restart}. */
        START,
        /** It calls {@link ClusterPlace#stop}. */
        STOP,
        /** It calls {@link ClusterPlace#remove}. */
        REMOVE,
        /** The host's service manager. */
        BOOT_SERVICE,
        /** An etcd outside the cluster. */
        EXTERNAL_STORE,
        /** An address that other hosts can reach. */
        OTHER_HOSTS
    }
}
