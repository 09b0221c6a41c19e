package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.DriverException;
import dev.kaptan.agent.plugin.PluginDescriptor;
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

/** Takes in CSI drivers, and tells the cluster of them. */
public final class CsiRegistrationHandler implements PluginHandler {
    private static final Logger LOG = LoggerFactory.getLogger(CsiRegistrationHandler.class);

    /** As the specification has it; the name becomes that of a directory. */
    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9]([-.A-Za-z0-9]{0,61}[A-Za-z0-9])?");

    private final PluginSocketClient sockets;
    private final CsiDriversStore drivers;
    private final CsiNodeInfoManager report;
    private final VolumeAttachmentTracker attachments;
    private final Supplier<@Nullable String> node;
    private @Nullable String told;

    /**
     * @param node the uid of this node's object; null before it has one
     */
    public CsiRegistrationHandler(
            PluginSocketClient sockets,
            CsiDriversStore drivers,
            VolumeAttachmentTracker attachments,
            StorageApi api,
            Supplier<@Nullable String> node) {
        this.sockets = sockets;
        this.drivers = drivers;
        this.report = new CsiNodeInfoManager(api, drivers);
        this.attachments = attachments;
        this.node = node;
    }

    @Override
    public String type() {
        return "CSIPlugin";
    }

    /**
     * Tells the cluster what it has not heard of this node's drivers. To be called every few
     * seconds; false while there is no node of which anything could be told.
     */
    public boolean look() {
        var uid = node.get();
        if (uid == null) {
            return false;
        }
        tellNew(uid);
        attachments.look();
        return true;
    }

    /**
     * Somebody may delete the Node, and the agent registers it again: it has to hear everything.
     */
    private void tellNew(String uid) {
        if (uid.equals(told)) {
            return;
        }
        try {
            report.begin();
            drivers.names().forEach(report::write);
            attachments.changed();
            told = uid;
        } catch (RuntimeException away) {
            LOG.debug("the node's drivers are not reported yet: {}", FailureMessage.of(away));
        }
    }

    @Override
    public PluginRegistration register(PluginDescriptor announced) throws IOException {
        var driver = driver(announced);
        drivers.add(driver);
        try {
            report.write(driver.name());
        } catch (RuntimeException refused) {
            drivers.remove(driver);
            throw refused;
        }
        return () -> {
            drivers.remove(driver);
            report.write(driver.name());
        };
    }

    private RegisteredCsiDriver driver(PluginDescriptor announced) throws IOException {
        require(
                NAME.matcher(announced.name()).matches(),
                "'" + announced.name() + "' is no name of a CSI driver");
        require(
                announced.versions().stream().anyMatch(version -> version.matches("v?1(\\..*)?")),
                "none of the CSI versions %s is supported".formatted(announced.versions()));
        var node =
                sockets.call(
                        announced.endpoint(),
                        RegisteredCsiDriver.PATIENCE,
                        NodeGrpc::newBlockingStub,
                        stub -> stub.nodeGetInfo(NodeGetInfoRequest.getDefaultInstance()));
        require(!node.getNodeId().isEmpty(), "the driver has no id for this node");
        return new RegisteredCsiDriver(announced.name(), announced.endpoint(), node, sockets);
    }

    private static void require(boolean met, String otherwise) throws DriverException {
        if (!met) {
            throw DriverException.of(otherwise);
        }
    }
}
