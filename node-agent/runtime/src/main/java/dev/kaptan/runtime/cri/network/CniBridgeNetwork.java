package dev.kaptan.runtime.cri.network;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.linux.BridgeDevice;
import dev.kaptan.linux.NodeNamespace;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.address.PodCidrs;
import dev.kaptan.runtime.host.HostIpv6;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One bridge for all nodes of an engine, using the CNI plugins {@code bridge}, {@code host-local}
 * and {@code portmap}. Each node assigns addresses from its own range.
 */
public final class CniBridgeNetwork implements CniNetwork {

    private static final Logger LOG = LoggerFactory.getLogger(CniBridgeNetwork.class);
    private static final String CONFIG_FILE = "10-kaptan.conflist";

    private final String node;
    private final CniSettings.Bridge settings;
    private final List<BridgeIptablesRules> rules;
    private final AtomicReference<@Nullable PodCidrs> range = new AtomicReference<>();

    public CniBridgeNetwork(String node, CniSettings.Bridge settings) {
        this.node = node;
        this.settings = settings;
        this.rules =
                settings.clusterCidr().ranges().stream()
                        .map(subnet -> new BridgeIptablesRules(settings, subnet))
                        .toList();
    }

    @Override
    public void setPodCidr(PodCidrs podCidr) {
        if (!settings.clusterCidr().contains(podCidr)) {
            throw networkFailure(
                    "the node's range %s is not a part of %s, the subnet of bridge %s"
                            .formatted(podCidr, settings.clusterCidr(), settings.bridge()));
        }
        if (!podCidr.equals(range.get())) {
            if (podCidr.of(IpFamily.IPV6) != null) {
                HostIpv6.CURRENT.keepRouterAdvertisements();
            }
            configure(podCidr);
            range.set(podCidr);
        }
        ensureBridge();
        rules.forEach(BridgeIptablesRules::ensurePeriodically);
    }

    /**
     * Creates the bridge without waiting for the CNI plugin, because host-network Pods may need its
     * address first.
     */
    private void ensureBridge() {
        String name = settings.bridge();
        if (!Files.exists(NodeNamespace.interfaces().resolve(name))
                && !BridgeDevice.create(name, settings.clusterCidr().ranges())) {
            LOG.debug("Bridge {} is left for the CNI plugin to create", name);
        }
    }

    /** Writes the node's CNI configuration, and keeps the plugins that add-ons have added to it. */
    private void configure(PodCidrs podCidr) {
        Path file = settings.configDirectory().resolve(CONFIG_FILE);
        try {
            if (!settings.attachesPods()) {
                Files.deleteIfExists(file);
                return;
            }
            String existing = Files.exists(file) ? read(file) : "";
            String text =
                    BridgeCniConfig.keepingChainedPlugins(
                            BridgeCniConfig.text(node, settings, podCidr), existing);
            if (!text.equals(existing)) {
                DurableFiles.write(file, text);
            }
        } catch (IOException e) {
            throw configurationFailure(e);
        }
    }

    /**
     * containerd uses the first configuration by name. NetworkPolicies hold only on the bridge, so
     * that must be ours, or a copy with more plugins. Without any, containerd leaves a sandbox that
     * it cannot remove.
     */
    private void requireConfiguration() {
        try (var files = Files.list(settings.configDirectory())) {
            var first = files.filter(CniBridgeNetwork::isConfiguration).min(Path::compareTo);
            if (first.isEmpty()) {
                throw networkFailure("no CNI plugin has written a configuration to /etc/cni/net.d");
            }
            if (settings.attachesPods() && !read(first.get()).contains(settings.bridge())) {
                throw networkFailure(
                        "/etc/cni/net.d/%s replaces the Pod network, which needs kaptan up --disable cni"
                                .formatted(first.get().getFileName()));
            }
        } catch (IOException e) {
            throw configurationFailure(e);
        }
    }

    private static boolean isConfiguration(Path file) {
        return file.toString().matches(".*\\.(conf|conflist|json)") && !Files.isDirectory(file);
    }

    /** Unlike {@code Files.readString}, accepts a damaged file. */
    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    private static ContainerRuntimeException configurationFailure(IOException cause) {
        return ContainerRuntimeException.of(
                Kind.NETWORK, "the Pod network cannot be configured: " + cause.getMessage(), cause);
    }

    @Override
    public void prepare(SandboxSpec spec) {
        if (range.get() == null) {
            throw networkFailure("the node has no pod CIDR yet");
        }
        if (!spec.hostPorts().isEmpty()
                && !rules.stream().allMatch(BridgeIptablesRules::canMapPorts)) {
            throw networkFailure("host ports require the iptables command on this host");
        }
        requireConfiguration();
        try {
            settings.plugins().run();
        } catch (IOException e) {
            throw configurationFailure(e);
        }
        rules.forEach(BridgeIptablesRules::ensurePeriodically);
    }

    @Override
    public boolean isCurrent(String address) {
        PodCidrs now = range.get();
        return !settings.attachesPods()
                || (now != null
                        && now.ranges().stream()
                                .anyMatch(each -> each.contains(IpAddress.parse(address))));
    }

    private static ContainerRuntimeException networkFailure(String message) {
        return ContainerRuntimeException.of(Kind.NETWORK, message);
    }
}
