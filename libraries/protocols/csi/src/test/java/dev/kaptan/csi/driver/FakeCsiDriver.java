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
 * A driver whose volumes are directories, together with its registrar: both serve their sockets as usual manifests have them. {@link FakeCsiNodeService} tells what it was asked.
 */
public final class FakeCsiDriver implements AutoCloseable {

    /** Where manifests mount the kubelet's directory. */
    static final Path KUBELET = Path.of("/var/lib/kubelet");

    private final UnixSocketServers servers = new UnixSocketServers();
    private final BlockingQueue<RegistrationStatus> statuses = new LinkedBlockingQueue<>();
    private final String name;
    private final Path kubelet;
    private final FakeCsiNodeService volumes;
    private Server node;
    private Server registrar;

    /**
     * Serves nothing before {@link #start}.
     *
     * @param kubelet where {@code /var/lib/kubelet} lies for this process
     */
    public FakeCsiDriver(String name, Path kubelet, FakeCsiNodeService volumes) {
        this.name = name;
        this.kubelet = kubelet;
        this.volumes = volumes;
    }

    /** Serves and registers, also after {@link #stop}. */
    public FakeCsiDriver start() {
        node = servers.serve(kubelet.resolve("plugins/" + name + "/csi.sock"), volumes);
        var endpoint = KUBELET.resolve("plugins/" + name + "/csi.sock").toString();
        registrar =
                servers.serve(
                        registration(),
                        new FakeRegistrationService("CSIPlugin", name, endpoint, "1.0.0", statuses::add));
        return this;
    }

    private Path registration() {
        return kubelet.resolve("plugins_registry/" + name + "-reg.sock");
    }

    /** What the kubelet said last of the registration; null if nothing came within a minute. */
    public RegistrationStatus registered() throws InterruptedException {
        return statuses.poll(1, TimeUnit.MINUTES);
    }

    /** Answers no more. */
    public void stop() {
        registrar.shutdownNow();
        node.shutdownNow();
    }

    /** Leaves as an uninstalled driver does. */
    public void leave() throws IOException {
        stop();
        Files.deleteIfExists(registration());
    }

    @Override
    public void close() throws IOException {
        leave();
        servers.close();
    }

    /**
     * Runs in a container with the usual mounts until it is killed.
     *
     * @param args name of the driver, id of the node, directory of the volumes
     */
    public static void main(String[] args) throws InterruptedException {
        var volumes = new FakeCsiNodeService(args[1], KUBELET, Path.of(args[2]), true);
        new FakeCsiDriver(args[0], KUBELET, volumes).start();
        Thread.sleep(Long.MAX_VALUE);
    }
}
