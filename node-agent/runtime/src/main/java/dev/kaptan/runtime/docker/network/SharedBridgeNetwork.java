package dev.kaptan.runtime.docker.network;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.address.AddressPool;
import dev.kaptan.runtime.address.PodCidrs;
import dev.kaptan.runtime.host.HostIpv6;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One user-defined Docker bridge network for all nodes of an engine. Each node assigns addresses
 * from its own Pod CIDR, so the Docker daemon needs no configuration changes.
 */
public final class SharedBridgeNetwork implements DockerPodNetwork {

    private final NetworkSettings.SharedNetwork settings;
    private final DockerBridgeProvisioner setup;
    private final Supplier<Set<IpAddress>> taken;
    private final AtomicReference<@Nullable PodCidrs> range = new AtomicReference<>();
    private final AtomicReference<@Nullable AddressPool> pool = new AtomicReference<>();
    private final AtomicBoolean ready = new AtomicBoolean();

    /**
     * Creates the network.
     *
     * @param taken supplies the addresses of this node's live sandboxes, as Docker reports them
     */
    public SharedBridgeNetwork(
            NetworkSettings.SharedNetwork settings,
            DockerBridgeProvisioner setup,
            Supplier<Set<IpAddress>> taken) {
        this.settings = settings;
        this.setup = setup;
        this.taken = taken;
    }

    @Override
    public void setPodCidr(PodCidrs podCidr) {
        podCidr.requireIpv4();
        if (!settings.clusterCidr().contains(podCidr)) {
            throw networkFailure(
                    "the node's range %s is not a part of %s, the subnet of network %s"
                            .formatted(podCidr, settings.clusterCidr(), settings.name()));
        }
        if (!podCidr.equals(range.getAndSet(podCidr))) {
            pool.set(null);
            if (podCidr.of(IpFamily.IPV6) != null) {
                HostIpv6.CURRENT.keepRouterAdvertisements();
            }
        }
        setup.tryCreate(settings);
    }

    @Override
    public NetworkAssignment reserve() {
        PodCidrs podCidr = range.get();
        if (podCidr == null) {
            throw networkFailure("the node has no pod CIDR yet");
        }
        if (!ready.get()) {
            setup.ensure(settings);
            refresh();
            ready.set(true);
        }
        var ipv4 = podCidr.requireIpv4();
        var ipv6 = podCidr.of(IpFamily.IPV6);
        IpAddress address = allocate(ipv4);
        // A sandbox has the same offset in each range, so one pool serves both families.
        long offset = address.intValue() - ipv4.first().intValue();
        return new NetworkAssignment(
                settings.name(), address, ipv6 == null ? null : ipv6.at(offset));
    }

    private IpAddress allocate(IpPrefix podCidr) {
        IpAddress address = tryAllocate(podCidr);
        if (address == null) {
            refresh();
            address = tryAllocate(podCidr);
        }
        if (address == null) {
            throw networkFailure("no free pod address is left in " + podCidr);
        }
        return address;
    }

    private @Nullable IpAddress tryAllocate(IpPrefix podCidr) {
        while (true) {
            AddressPool now = loaded(podCidr);
            IpAddress address = now.next();
            if (address == null || pool.compareAndSet(now, now.reserved(address))) {
                return address;
            }
        }
    }

    private AddressPool loaded(IpPrefix podCidr) {
        AddressPool now = pool.get();
        if (now != null) {
            return now;
        }
        AddressPool loaded = AddressPool.of(podCidr, listed());
        pool.compareAndSet(null, loaded);
        now = pool.get();
        return now == null ? loaded : now;
    }

    /**
     * Returns the addresses of this node's sandboxes and of all other containers on the network.
     */
    private Set<IpAddress> listed() {
        Set<IpAddress> all = new HashSet<>(setup.addressesInUse(settings));
        all.addAll(taken.get());
        return all;
    }

    private void refresh() {
        AddressPool before = pool.get();
        if (before != null) {
            Set<IpAddress> listed = listed();
            update(now -> now.refreshed(listed, before.sequence()));
        }
    }

    @Override
    public void confirm(NetworkAssignment networkAssignment) {
        IpAddress address = networkAssignment.address();
        if (address != null) {
            update(now -> now.confirmed(address));
        }
    }

    @Override
    public void release(IpAddress address) {
        update(now -> now.released(address));
    }

    private void update(UnaryOperator<AddressPool> change) {
        pool.updateAndGet(now -> now == null ? null : change.apply(now));
    }

    @Override
    public void invalidate() {
        ready.set(false);
    }

    /** Removes the network. Nodes that still need it recreate it. */
    @Override
    public void remove() {
        setup.remove(settings);
        invalidate();
    }

    private static ContainerRuntimeException networkFailure(String message) {
        return ContainerRuntimeException.of(ContainerRuntimeException.Kind.NETWORK, message);
    }
}
