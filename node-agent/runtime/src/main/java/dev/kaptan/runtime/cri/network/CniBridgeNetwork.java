package dev.kaptan.runtime.cri.network;

import dev.kaptan.helpers.net.Ipv4Address;
import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.linux.BridgeDevice;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One bridge for all nodes of an engine, using the CNI plugins {@code bridge}, {@code host-local}
 * and {@code portmap}. Each node assigns addresses from its own range.
 */
public final class CniBridgeNetwork implements CniNetwork {

    private static final Logger LOG = LoggerFactory.getLogger(CniBridgeNetwork.class);

    private final String node;
    private final CniSettings.Bridge settings;
    private final BridgeIptablesRules rules;
    private final AtomicReference<@Nullable Ipv4Cidr> range = new AtomicReference<>();

    public CniBridgeNetwork(String node, CniSettings.Bridge settings) {
        this.node = node;
        this.settings = settings;
        this.rules = new BridgeIptablesRules(settings);
    }

    @Override
    public void setPodCidr(Ipv4Cidr podCidr) {
        if (!settings.clusterCidr().contains(podCidr)) {
            throw networkFailure(
                    "the node's range %s is not a part of %s, the subnet of bridge %s"
                            .formatted(podCidr, settings.clusterCidr(), settings.bridge()));
        }
        if (!podCidr.equals(range.get())) {
            configure(podCidr);
            range.set(podCidr);
        }
        ensureBridge();
        rules.ensurePeriodically();
    }

    /**
     * Creates the bridge without waiting for the CNI plugin, because host-network Pods may need its
     * address first.
     */
    private void ensureBridge() {
        String name = settings.bridge();
        if (!Files.exists(Path.of("/sys/class/net", name))
                && !BridgeDevice.create(name, settings.clusterCidr())) {
            LOG.debug("Bridge {} is left for the CNI plugin to create", name);
        }
    }

    /**
     * Writes the node's CNI configuration. The file is written in place, because containerd does
     * not notice one that is renamed into the directory.
     */
    private void configure(Ipv4Cidr podCidr) {
        Path file = settings.configDirectory().resolve("10-kaptan.conflist");
        String text = BridgeCniConfig.text(node, settings, podCidr);
        try {

            if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                DurableFiles.write(file, text);
            }
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    Kind.NETWORK, "the Pod network cannot be configured: " + e.getMessage(), e);
        }
    }

    @Override
    public void prepare(SandboxSpec spec) {
        if (range.get() == null) {
            throw networkFailure("the node has no pod CIDR yet");
        }
        if (!spec.hostPorts().isEmpty() && !rules.canMapPorts()) {
            throw networkFailure("host ports require the iptables command on this host");
        }
        rules.ensurePeriodically();
    }

    @Override
    public boolean isCurrent(String address) {
        Ipv4Cidr now = range.get();
        return now != null && now.contains(Ipv4Address.parse(address));
    }

    private static ContainerRuntimeException networkFailure(String message) {
        return ContainerRuntimeException.of(Kind.NETWORK, message);
    }
}
