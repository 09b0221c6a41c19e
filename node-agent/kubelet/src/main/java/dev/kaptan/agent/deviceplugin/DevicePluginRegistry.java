package dev.kaptan.agent.deviceplugin;

import dev.kaptan.agent.plugin.PluginDescriptor;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.plugin.PluginHandler;
import dev.kaptan.agent.plugin.PluginSocketClient;
import dev.kaptan.deviceplugin.api.DevicePlugins.DeviceList;
import dev.kaptan.deviceplugin.api.DevicePlugins.PluginDevice;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The device plugin and the devices of each resource. The latest registration of a resource wins.
 */
final class DevicePluginRegistry implements PluginHandler {
    private static final Logger LOG = LoggerFactory.getLogger(DevicePluginRegistry.class);
    private static final String VERSION = "v1beta1";
    private static final Pattern QUALIFIED_NAME =
            Pattern.compile(
                    "(?!requests\\.)[a-z0-9]([-.a-z0-9]{0,242}[a-z0-9])?/\\p{Alnum}([-.\\w]{0,61}\\p{Alnum})?");

    /** How long a resource keeps its capacity without a plugin, as with the kubelet. */
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(5);

    /**
     * @param plugin null if none has registered since the agent started
     * @param stopped since when no plugin is connected; null while one is
     */
    private record ResourceState(
            @Nullable DevicePluginClient plugin,
            List<PluginDevice> devices,
            @Nullable Instant stopped) {
        List<PluginDevice> healthy() {
            return stopped != null
                    ? List.of()
                    : devices.stream().filter(each -> each.getHealth().equals("Healthy")).toList();
        }
    }

    private final Map<String, ResourceState> resources = new ConcurrentSkipListMap<>();
    private final Map<String, Future<?>> streams = new HashMap<>();
    private final DeviceCheckpoint checkpoint;
    private final PluginSocketClient sockets;
    private final ExecutorService threads;
    private final InstantSource clock;
    private volatile Runnable onChange = () -> {};

    DevicePluginRegistry(
            DeviceCheckpoint checkpoint,
            PluginSocketClient sockets,
            ExecutorService threads,
            InstantSource clock) {
        this.checkpoint = checkpoint;
        this.sockets = sockets;
        this.threads = threads;
        this.clock = clock;
        for (var name : checkpoint.resources()) {
            resources.put(name, new ResourceState(null, List.of(), clock.instant()));
        }
    }

    void onChange(Runnable listener) {
        onChange = listener;
    }

    @Override
    public String type() {
        return "DevicePlugin";
    }

    @Override
    public PluginRegistration register(PluginDescriptor descriptor) throws IOException {
        var name = descriptor.name();
        if (!descriptor.versions().contains(VERSION)) {
            throw PluginDriverException.of(
                    "requested API version \"%s\" is not supported by kubelet. Supported version is [\"%s\"]"
                            .formatted(String.join(",", descriptor.versions()), VERSION));
        }
        if (!ComputeResourceAmounts.isExtended(name) || !QUALIFIED_NAME.matcher(name).matches()) {
            throw PluginDriverException.of("the ResourceName \"%s\" is invalid".formatted(name));
        }
        var stream = replace(name, new DevicePluginClient(sockets, descriptor.endpoint()));
        saveResources();
        return () -> stream.cancel(true);
    }

    private synchronized Future<?> replace(String name, DevicePluginClient plugin) {
        resources.merge(
                name,
                new ResourceState(plugin, List.of(), null),
                (old, fresh) -> new ResourceState(plugin, old.healthy(), null));
        var stream = threads.submit(() -> watch(name, plugin));
        var replaced = streams.put(name, stream);
        if (replaced != null) {
            replaced.cancel(true);
        }
        return stream;
    }

    private void watch(String name, DevicePluginClient plugin) {
        try {
            plugin.listAndWatch(list ->
                    update(name, plugin, old -> new ResourceState(plugin, distinct(list), null)));
        } catch (IOException e) {
            LOG.info("The device plugin of {} is disconnected: {}", name, e.getMessage());
        } finally {
            update(name, plugin, old -> new ResourceState(plugin, old.devices(), clock.instant()));
        }
    }

    private static List<PluginDevice> distinct(DeviceList list) {
        var byId = new TreeMap<String, PluginDevice>();
        list.getDevicesList().forEach(device -> byId.put(device.getId(), device));
        return List.copyOf(byId.values());
    }

    private void update(
            String name, DevicePluginClient plugin, UnaryOperator<ResourceState> change) {
        var old = resources.get(name);
        if (old != null && plugin.equals(old.plugin())) {
            var changed = change.apply(old);
            if (!changed.equals(old) && resources.replace(name, old, changed)) {
                onChange.run();
            }
        }
    }

    private void saveResources() {
        try {
            checkpoint.setResources(resources.keySet());
        } catch (IOException e) {
            LOG.warn("Failed to record the resources of device plugins: {}", e.toString());
        }
    }

    Set<String> names() {
        return resources.keySet();
    }

    DevicePluginClient plugin(String name) throws PluginDriverException {
        var plugin = state(name).plugin();
        if (plugin == null) {
            throw PluginDriverException.of("unknown Device Plugin " + name);
        }
        return plugin;
    }

    List<PluginDevice> devices(String name) {
        return state(name).devices();
    }

    List<PluginDevice> healthy(String name) {
        return state(name).healthy();
    }

    private ResourceState state(String name) {
        return resources.getOrDefault(name, new ResourceState(null, List.of(), null));
    }

    /**
     * Forgets an expired resource only once the Node shows none of it, because a write can fail.
     */
    void setCapacity(NodeStatus status, Map<String, Set<String>> usedElsewhere) {
        var oldest = clock.instant().minus(GRACE_PERIOD);
        resources.forEach((name, state) -> {
            boolean expired = state.stopped() != null && state.stopped().isBefore(oldest);
            var used = usedElsewhere.getOrDefault(name, Set.of());
            var reported =
                    status.getCapacity().put(name, count(expired ? List.of() : state.devices()));
            status.getAllocatable()
                    .put(
                            name,
                            count(
                                    state.healthy().stream()
                                            .filter(each -> !used.contains(each.getId()))
                                            .toList()));
            if (expired && count(List.of()).equals(reported) && resources.remove(name, state)) {
                saveResources();
            }
        });
    }

    private static Quantity count(List<PluginDevice> devices) {
        return new Quantity(Integer.toString(devices.size()));
    }
}
