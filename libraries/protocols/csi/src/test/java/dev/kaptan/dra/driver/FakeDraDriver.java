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
 * A driver with its registrar, with the sockets that upstream's library for such drivers makes. {@link FakeDraService} tells what it was asked.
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
     * Serves nothing before {@link #start}.
     *
     * @param service that it offers, for example {@code v1.DRAPlugin}
     * @param kubelet where {@code /var/lib/kubelet} lies for this process
     */
    public FakeDraDriver(String name, String service, Path kubelet, FakeDraService devices) {
        this.name = name;
        this.service = service;
        this.kubelet = kubelet;
        this.devices = devices;
    }

    /** Serves and registers, also after {@link #stop}. */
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
}
