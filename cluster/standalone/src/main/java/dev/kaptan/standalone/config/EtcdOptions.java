package dev.kaptan.standalone.config;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.Urls;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.util.stream.Stream;

/** Options for an external etcd, with kube-apiserver's flag names. */
public final class EtcdOptions {

    private EtcdOptions() {}

    /** Returns the external etcd's endpoints, or null if {@code --etcd-servers} is not set. */
    public static @Nullable StoreEndpoints endpoints(ClusterConfig config) {
        var servers = config.get(ClusterSetting.ETCD_SERVERS);
        var ca = config.path(ClusterSetting.ETCD_CAFILE);
        var certificate = config.path(ClusterSetting.ETCD_CERTFILE);
        var key = config.path(ClusterSetting.ETCD_KEYFILE);
        if (servers == null) {
            if (ca != null || certificate != null || key != null) {
                throw new UserException(
                        "--etcd-cafile, --etcd-certfile and --etcd-keyfile require --etcd-servers");
            }
            return null;
        }
        return StoreEndpoints.of(
                Stream.of(servers.split(",")).map(Urls::parse).toList(), ca, certificate, key);
    }
}
