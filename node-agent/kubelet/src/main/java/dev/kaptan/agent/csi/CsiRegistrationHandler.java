package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.PluginDescriptor;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.plugin.PluginHandler;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.csi.api.Csi.NodeGetInfoRequest;
import dev.kaptan.csi.api.NodeGrpc;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Registers CSI drivers and publishes them in the Node and CSINode objects. */
public final class CsiRegistrationHandler implements PluginHandler {
    private static final Logger LOG = LoggerFactory.getLogger(CsiRegistrationHandler.class);

    /** The pattern from the CSI specification; the name is also used as a directory name. */
    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9]([-.A-Za-z0-9]{0,61}[A-Za-z0-9])?");

    private final PluginSocketClient sockets;
    private final CsiDriversStore drivers;
    private final CsiNodeInfoManager nodeInfo;
    private final VolumeAttachmentTracker attachments;
    private final Supplier<@Nullable String> node;
    private @Nullable String reportedNodeUid;

    /**
     * @param node supplies the UID of this node's Node object, or null if the Node does not exist
     *     yet
     */
    public CsiRegistrationHandler(
            PluginSocketClient sockets,
            CsiDriversStore drivers,
            VolumeAttachmentTracker attachments,
            StorageApi api,
            Supplier<@Nullable String> node) {
        this.sockets = sockets;
        this.drivers = drivers;
        this.nodeInfo = new CsiNodeInfoManager(api, drivers);
        this.attachments = attachments;
        this.node = node;
    }

    @Override
    public String type() {
        return "CSIPlugin";
    }

    /**
     * Writes pending driver and volume changes to the Node and CSINode. Must be called every few
     * seconds. Returns false if the Node does not exist.
     */
    public boolean syncNodeInfo() {
        var uid = node.get();
        if (uid == null) {
            return false;
        }
        reportIfNodeChanged(uid);
        attachments.reportIfDirty();
        return true;
    }

    /** Reports all drivers and volumes again if the Node was recreated with a new UID. */
    private void reportIfNodeChanged(String uid) {
        if (uid.equals(reportedNodeUid)) {
            return;
        }
        try {
            nodeInfo.initialize();
            drivers.names().forEach(nodeInfo::write);
            attachments.markDirty();
            reportedNodeUid = uid;
        } catch (RuntimeException away) {
            LOG.debug("the node's drivers are not reported yet: {}", FailureMessage.of(away));
        }
    }

    @Override
    public PluginRegistration register(PluginDescriptor announced) throws IOException {
        var driver = driver(announced);
        drivers.add(driver);
        try {
            nodeInfo.write(driver.name());
        } catch (RuntimeException rejected) {
            drivers.remove(driver);
            throw rejected;
        }
        return () -> {
            drivers.remove(driver);
            nodeInfo.write(driver.name());
        };
    }

    private RegisteredCsiDriver driver(PluginDescriptor announced) throws IOException {
        require(
                NAME.matcher(announced.name()).matches(),
                "'" + announced.name() + "' is not a valid CSI driver name");
        require(
                announced.versions().stream().anyMatch(version -> version.matches("v?1(\\..*)?")),
                "none of the CSI versions %s is supported".formatted(announced.versions()));
        var node =
                sockets.call(
                        announced.endpoint(),
                        RegisteredCsiDriver.TIMEOUT,
                        NodeGrpc::newBlockingStub,
                        stub -> stub.nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()));
        require(!node.getNodeId().isEmpty(), "the driver has no id for this node");
        return new RegisteredCsiDriver(announced.name(), announced.endpoint(), node, sockets);
    }

    private static void require(boolean met, String otherwise) throws PluginDriverException {
        if (!met) {
            throw PluginDriverException.of(otherwise);
        }
    }
}
