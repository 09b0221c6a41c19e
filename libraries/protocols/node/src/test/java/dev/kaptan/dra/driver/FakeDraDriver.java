package dev.kaptan.dra.driver;

import dev.kaptan.csi.api.Plugins.RegistrationStatus;
import dev.kaptan.csi.driver.FakeRegistrationService;
import dev.kaptan.csi.driver.UnixSocketServers;

import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A DRA driver for tests with its registrar, using the same sockets as upstream's driver library.
 * {@link FakeDraService} records the requests.
 */
public final class FakeDraDriver implements AutoCloseable {
    private static final String PACKAGE = "k8s.io.kubelet.pkg.apis.dra.";

    private final UnixSocketServers servers = new UnixSocketServers();
    private final BlockingQueue<RegistrationStatus> statuses = new LinkedBlockingQueue<>();
    private final String name;
    private final String service;
    private final Path kubelet;
    private final FakeDraService devices;
    private Server node;
    private Server registrar;

    /**
     * Does not serve until {@link #start}.
     *
     * @param service the offered service, for example {@code v1.DRAPlugin}
     * @param kubelet the location of {@code /var/lib/kubelet} for this process
     */
    public FakeDraDriver(String name, String service, Path kubelet, FakeDraService devices) {
        this.name = name;
        this.service = service;
        this.kubelet = kubelet;
        this.devices = devices;
    }

    /** Starts serving and registers; may be called again after {@link #stop}. */
    public FakeDraDriver start() {
        node =
                servers.serve(
                        kubelet.resolve("plugins/" + name + "/dra.sock"),
                        named(PACKAGE + service, devices.bindService()));
        registrar =
                servers.serve(
                        registration(),
                        new FakeRegistrationService(
                                "DRAPlugin",
                                name,
                                "/var/lib/kubelet/plugins/" + name + "/dra.sock",
                                service,
                                statuses::add));
        return this;
    }

    private Path registration() {
        return kubelet.resolve("plugins_registry/" + name + "-reg.sock");
    }

    private static ServerServiceDefinition named(String name, ServerServiceDefinition service) {
        var renamed = ServerServiceDefinition.builder(name);
        service.getMethods().forEach(method -> add(renamed, name, method));
        return renamed.build();
    }

    private static <Q, A> void add(
            ServerServiceDefinition.Builder to, String name, ServerMethodDefinition<Q, A> method) {
        var descriptor = method.getMethodDescriptor();
        var full = MethodDescriptor.generateFullMethodName(name, descriptor.getBareMethodName());
        to.addMethod(
                descriptor.toBuilder().setFullMethodName(full).build(),
                method.getServerCallHandler());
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
}
