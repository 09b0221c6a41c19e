package dev.kaptan.csi.driver;

import dev.kaptan.csi.api.Plugins.RegistrationStatus;

import io.grpc.Server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A CSI driver for tests whose volumes are directories, with its registrar. Both use the socket
 * paths of typical manifests. {@link FakeCsiNodeService} records the requests.
 */
public final class FakeCsiDriver implements AutoCloseable {

    /** The path at which manifests mount the kubelet's directory. */
    static final Path KUBELET = Path.of("/var/lib/kubelet");

    private final UnixSocketServers servers = new UnixSocketServers();
    private final BlockingQueue<RegistrationStatus> statuses = new LinkedBlockingQueue<>();
    private final String name;
    private final Path kubelet;
    private final FakeCsiNodeService volumes;
    private Server node;
    private Server registrar;

    /**
     * Does not serve until {@link #start}.
     *
     * @param kubelet the location of {@code /var/lib/kubelet} for this process
     */
    public FakeCsiDriver(String name, Path kubelet, FakeCsiNodeService volumes) {
        this.name = name;
        this.kubelet = kubelet;
        this.volumes = volumes;
    }

    /** Starts serving and registers; may be called again after {@link #stop}. */
    public FakeCsiDriver start() {
        node = servers.serve(kubelet.resolve("plugins/" + name + "/csi.sock"), volumes);
        var endpoint = KUBELET.resolve("plugins/" + name + "/csi.sock").toString();
        registrar =
                servers.serve(
                        registration(),
                        new FakeRegistrationService(
                                "CSIPlugin", name, endpoint, "1.0.0", statuses::add));
        return this;
    }

    private Path registration() {
        return kubelet.resolve("plugins_registry/" + name + "-reg.sock");
    }

    /** Returns the kubelet's next registration status, or null if none arrives within a minute. */
    public RegistrationStatus awaitRegistrationStatus() throws InterruptedException {
        return statuses.poll(1, TimeUnit.MINUTES);
    }

    /** Stops serving. */
    public void stop() {
        registrar.shutdownNow();
        node.shutdownNow();
    }

    /** Stops serving and removes the registration socket, like an uninstalled driver. */
    public void uninstall() throws IOException {
        stop();
        Files.deleteIfExists(registration());
    }

    @Override
    public void close() throws IOException {
        uninstall();
        servers.close();
    }

    /**
     * Runs in a container with the usual mounts until it is killed.
     *
     * @param args the driver name, the node ID and the volumes directory
     */
    public static void main(String[] args) throws InterruptedException {
        var volumes = new FakeCsiNodeService(args[1], KUBELET, Path.of(args[2]), true);
        new FakeCsiDriver(args[0], KUBELET, volumes).start();
        Thread.sleep(Long.MAX_VALUE);
    }
}
