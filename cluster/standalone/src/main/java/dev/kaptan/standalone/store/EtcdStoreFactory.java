package dev.kaptan.standalone.store;

import dev.kaptan.gateway.etcd.EtcdEndpoints;
import dev.kaptan.gateway.etcd.EtcdStore;
import dev.kaptan.state.client.StoreEndpoints;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import java.time.Clock;

/** Opens the store of a running cluster, for commands that inspect how objects are stored. */
public final class EtcdStoreFactory {

    private EtcdStoreFactory() {}

    public static EtcdStore open(StoreEndpoints store) {
        var identity = store.identity();
        var tls = store.tls();
        var known =
                tls == null
                        ? null
                        : new EtcdEndpoints.Tls(
                                tls.ca(),
                                identity == null
                                        ? null
                                        : new EtcdEndpoints.Identity(
                                                identity.certificate(), identity.key()));
        return new EtcdStore(
                new EtcdEndpoints(store.uris(), known),
                Clock.systemUTC(),
                new SimpleMeterRegistry());
    }
}
