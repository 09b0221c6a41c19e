package dev.kaptan.agent.device;

import dev.kaptan.agent.plugin.PluginDescriptor;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.plugin.PluginHandler;
import dev.kaptan.agent.plugin.PluginSocketClient;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The DRA drivers that are registered on this node. If two have the same name, as during an
 * upgrade, the newer one is used.
 */
public final class DraPluginManager implements PluginHandler {

    /** The kubelet's timeout for each call. */
    public static final Duration TIMEOUT = Duration.ofSeconds(45);

    /** The supported gRPC service names, newest first. */
    private static final List<String> SERVICES = List.of("v1.DRAPlugin", "v1beta1.DRAPlugin");

    private static final String PACKAGE = "k8s.io.kubelet.pkg.apis.dra.";

    private final PluginSocketClient sockets;
    private final ResourceSliceWiper slices;
    private final Duration timeout;
    private final List<RegisteredDraPlugin> all = new CopyOnWriteArrayList<>();

    public DraPluginManager(
            PluginSocketClient sockets, ResourceSliceWiper slices, Duration timeout) {
        this.sockets = sockets;
        this.slices = slices;
        this.timeout = timeout;
    }

    @Override
    public String type() {
        return "DRAPlugin";
    }

    @Override
    public PluginRegistration register(PluginDescriptor info) throws PluginDriverException {
        var driver =
                new RegisteredDraPlugin(
                        info.name(), info.endpoint(), PACKAGE + service(info), sockets, timeout);
        all.add(driver);
        return () -> {
            all.removeIf(other -> other == driver);
            slices.scheduleWipe(driver.name());
        };
    }

    private static String service(PluginDescriptor info) throws PluginDriverException {
        var why =
                info.versions().isEmpty()
                        ? "empty list of supported gRPC services (aka supported versions)"
                        : "none of services supported by the plugin (%s) are supported by the kubelet (%s)"
                                .formatted(quoted(info.versions()), quoted(SERVICES));
        return SERVICES.stream()
                .filter(info.versions()::contains)
                .findFirst()
                .orElseThrow(() ->
                        PluginDriverException.of(
                                "invalid supported gRPC versions of DRA driver plugin %s at endpoint %s: %s"
                                        .formatted(info.name(), info.endpoint(), why)));
    }

    /** Formats a list of strings as Go does. */
    private static String quoted(List<String> names) {
        return names.stream()
                .map(name -> '"' + name + '"')
                .collect(Collectors.joining(" ", "[", "]"));
    }

    boolean isRegistered(String name) {
        return all.stream().anyMatch(driver -> driver.name().equals(name));
    }

    /**
     * Deletes the ResourceSlices of drivers that are no longer registered. Must be called every few
     * seconds.
     */
    public void cleanUpSlices() {
        slices.wipeDue(this::isRegistered);
    }

    /**
     * Returns the client for the driver with the given name.
     *
     * @throws PluginDriverException with upstream's message if there is no such driver
     */
    DraPluginClient require(String name) throws PluginDriverException {
        return all.reversed().stream()
                .filter(driver -> driver.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        PluginDriverException.of("DRA driver " + name + " is not registered"));
    }
}
