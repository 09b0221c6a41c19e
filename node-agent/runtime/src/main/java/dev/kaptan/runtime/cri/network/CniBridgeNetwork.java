package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.address.Ipv4;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One bridge for all nodes of one engine, by the CNI plug-ins {@code bridge}, {@code host-local}
 * and {@code portmap}: each node gives addresses of its own range.
 */
public final class CniBridgeNetwork implements CniNetwork {

    private static final Logger LOG = LoggerFactory.getLogger(CniBridgeNetwork.class);

    private final String node;
    private final CniSettings.Bridge settings;
    private final BridgeIptablesRules rules;
    private final AtomicReference<@Nullable Cidr> range = new AtomicReference<>();

    public CniBridgeNetwork(String node, CniSettings.Bridge settings) {
        this.node = node;
        this.settings = settings;
        this.rules = new BridgeIptablesRules(settings);
    }

    @Override
    public void useRange(Cidr podCidr) {
        if (!settings.clusterCidr().contains(podCidr)) {
            throw network(
                    "the node's range %s is not a part of %s, the subnet of bridge %s"
                            .formatted(podCidr, settings.clusterCidr(), settings.bridge()));
        }
        if (!podCidr.equals(range.get())) {
            configure(podCidr);
            range.set(podCidr);
        }
        stand();
        rules.keep();
    }

    /**
     * The plug-in would make the bridge with the first Pod that it gives an address. But the
     * bridge's own address is the node's, which Pods of the host's network listen at before that.
     */
    private void stand() {
        String name = settings.bridge();
        if (!Files.exists(Path.of("/sys/class/net", name))
                && !BridgeDevice.create(name, settings.clusterCidr())) {
            LOG.debug("bridge {} is left to the CNI plug-in", name);
        }
    }

    /** In place: containerd does not notice a file that is renamed into the directory. */
    private void configure(Cidr podCidr) {
        Path file = settings.configDirectory().resolve("10-kaptan.conflist");
        String text = BridgeCniConfig.text(node, settings, podCidr);
        try {
            Files.createDirectories(settings.configDirectory());
            if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                Files.writeString(file, text);
            }
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    Kind.NETWORK, "the network of Pods cannot be configured: " + e.getMessage(), e);
        }
    }

    @Override
    public void prepare(SandboxSpec spec) {
        if (range.get() == null) {
            throw network("the node has no range of pod addresses yet");
        }
        if (!spec.hostPorts().isEmpty() && !rules.canMapPorts()) {
            throw network("host ports need the command iptables on this host");
        }
        rules.keep();
    }

    @Override
    public boolean isCurrent(String address) {
        Cidr now = range.get();
        return now != null && now.contains(Ipv4.parse(address));
    }

    private static ContainerRuntimeException network(String message) {
        return ContainerRuntimeException.of(Kind.NETWORK, message);
    }
}
