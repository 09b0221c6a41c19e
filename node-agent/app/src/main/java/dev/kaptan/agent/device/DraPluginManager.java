package dev.kaptan.agent.device;

import dev.kaptan.agent.plugin.DriverException;
import dev.kaptan.agent.plugin.PluginDescriptor;
import dev.kaptan.agent.plugin.PluginHandler;
import dev.kaptan.agent.plugin.PluginSocketClient;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The drivers of devices that are registered on this node. There may be two of one name while one
 * takes the other's place; the newer one is asked.
 */
public final class DraPluginManager extends DraPluginLookup implements PluginHandler {

    /** The kubelet's, for each call. */
    public static final Duration PATIENCE = Duration.ofSeconds(45);

    /** What plug-ins call their services, the newest first. */
    private static final List<String> SERVICES = List.of("v1.DRAPlugin", "v1beta1.DRAPlugin");

    private static final String PACKAGE = "k8s.io.kubelet.pkg.apis.dra.";

    private final PluginSocketClient sockets;
    private final ResourceSliceWiper slices;
    private final Duration patience;
    private final List<RegisteredDraPlugin> all = new CopyOnWriteArrayList<>();

    /**
     * @param patience for each call of a driver
     */
    public DraPluginManager(PluginSocketClient sockets, ResourceSliceWiper slices, Duration patience) {
        this.sockets = sockets;
        this.slices = slices;
        this.patience = patience;
    }

    @Override
    public String type() {
        return "DRAPlugin";
    }

    @Override
    public PluginRegistration register(PluginDescriptor announced) throws DriverException {
        var driver =
                new RegisteredDraPlugin(
                        announced.name(),
                        announced.endpoint(),
                        PACKAGE + service(announced),
                        sockets,
                        patience);
        all.add(driver);
        return () -> {
            all.removeIf(other -> other == driver);
            slices.gone(driver.name());
        };
    }

    private static String service(PluginDescriptor announced) throws DriverException {
        var why =
                announced.versions().isEmpty()
                        ? "empty list of supported gRPC services (aka supported versions)"
                        : "none of services supported by the plugin (%s) are supported by the kubelet (%s)"
                                .formatted(quoted(announced.versions()), quoted(SERVICES));
        return SERVICES.stream()
                .filter(announced.versions()::contains)
                .findFirst()
                .orElseThrow(() ->
                        DriverException.of(
                                "invalid supported gRPC versions of DRA driver plugin %s at endpoint %s: %s"
                                        .formatted(announced.name(), announced.endpoint(), why)));
    }

    /** As Go prints a list of strings. */
    private static String quoted(List<String> names) {
        return names.stream()
                .map(name -> '"' + name + '"')
                .collect(Collectors.joining(" ", "[", "]"));
    }

    boolean has(String name) {
        return all.stream().anyMatch(driver -> driver.name().equals(name));
    }

    /** Deletes what is told of devices whose drivers are gone. To be called every few seconds. */
    public void look() {
        slices.look(this::has);
    }

    @Override
    DraPluginClient require(String name) throws DriverException {
        return all.reversed().stream()
                .filter(driver -> driver.name().equals(name))
                .findFirst()
                .orElseThrow(() -> DriverException.of("DRA driver " + name + " is not registered"));
    }
}
