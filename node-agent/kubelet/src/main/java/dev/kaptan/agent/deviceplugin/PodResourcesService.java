package dev.kaptan.agent.deviceplugin;

import dev.kaptan.agent.device.ClaimedDevice;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;
import dev.kaptan.deviceplugin.api.DevicePlugins.Empty;
import dev.kaptan.deviceplugin.api.DevicePlugins.PluginDevice;
import dev.kaptan.deviceplugin.api.DevicePlugins.Topology;
import dev.kaptan.deviceplugin.api.PodResourcesApi.AllocatableResponse;
import dev.kaptan.deviceplugin.api.PodResourcesApi.ClaimEntry;
import dev.kaptan.deviceplugin.api.PodResourcesApi.ContainerEntry;
import dev.kaptan.deviceplugin.api.PodResourcesApi.DeviceEntry;
import dev.kaptan.deviceplugin.api.PodResourcesApi.GetRequest;
import dev.kaptan.deviceplugin.api.PodResourcesApi.GetResponse;
import dev.kaptan.deviceplugin.api.PodResourcesApi.ListResponse;
import dev.kaptan.deviceplugin.api.PodResourcesApi.PodEntry;
import dev.kaptan.deviceplugin.api.PodResourcesListerGrpc.PodResourcesListerImplBase;

import io.fabric8.kubernetes.api.model.Pod;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import java.util.HashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports to monitoring agents which container has which devices. */
final class PodResourcesService extends PodResourcesListerImplBase {
    private final Supplier<List<Pod>> pods;
    private final DevicePluginRegistry registry;
    private final DeviceCheckpoint checkpoint;
    private final BiFunction<Pod, PodContainer, List<ClaimedDevice>> claims;

    PodResourcesService(
            Supplier<List<Pod>> pods,
            DevicePluginRegistry registry,
            DeviceCheckpoint checkpoint,
            BiFunction<Pod, PodContainer, List<ClaimedDevice>> claims) {
        this.pods = pods;
        this.registry = registry;
        this.checkpoint = checkpoint;
        this.claims = claims;
    }

    @Override
    public void list(Empty request, StreamObserver<ListResponse> response) {
        send(
                response,
                ListResponse.newBuilder()
                        .addAllPods(activePods().map(this::entry).toList())
                        .build());
    }

    @Override
    public void get(GetRequest request, StreamObserver<GetResponse> response) {
        var found =
                activePods()
                        .filter(pod -> request.getName().equals(pod.getMetadata().getName()))
                        .filter(pod ->
                                request.getNamespace().equals(pod.getMetadata().getNamespace()))
                        .findAny();
        if (found.isPresent()) {
            send(response, GetResponse.newBuilder().setPod(entry(found.get())).build());
        } else {
            var message =
                    "pod %s in namespace %s not found"
                            .formatted(request.getName(), request.getNamespace());
            response.onError(Status.UNKNOWN.withDescription(message).asException());
        }
    }

    @Override
    public void getAllocatableResources(
            Empty request, StreamObserver<AllocatableResponse> response) {
        var all = AllocatableResponse.newBuilder();
        for (var resource : registry.names()) {
            for (var device : registry.healthy(resource)) {
                all.addAllDevices(entries(resource, device.getId(), device.getTopology()));
            }
        }
        send(response, all.build());
    }

    private static <T> void send(StreamObserver<T> response, T message) {
        response.onNext(message);
        response.onCompleted();
    }

    private Stream<Pod> activePods() {
        return pods.get().stream().filter(pod -> !PodAccessors.isTerminal(pod));
    }

    private PodEntry entry(Pod pod) {
        var entry =
                PodEntry.newBuilder()
                        .setName(pod.getMetadata().getName())
                        .setNamespace(pod.getMetadata().getNamespace());
        for (var container : PodContainer.all(pod)) {
            if (container.role() != ContainerRole.INIT) {
                var added = entry.addContainersBuilder().setName(container.name());
                checkpoint.allocations(pod, container).forEach(each -> addDevices(added, each));
                addClaims(added, entry.getNamespace(), claims.apply(pod, container));
            }
        }
        return entry.build();
    }

    private void addDevices(ContainerEntry.Builder container, DeviceAllocation allocation) {
        var topologies =
                registry.devices(allocation.resource()).stream()
                        .collect(Collectors.toMap(PluginDevice::getId, PluginDevice::getTopology));
        for (var id : allocation.ids()) {
            var topology = topologies.getOrDefault(id, Topology.getDefaultInstance());
            container.addAllDevices(entries(allocation.resource(), id, topology));
        }
    }

    /** Like the kubelet, lists a device once for each of its NUMA nodes. */
    private static List<DeviceEntry> entries(String resource, String id, Topology topology) {
        var entry = DeviceEntry.newBuilder().setResourceName(resource).addIds(id);
        return topology.getNodesCount() == 0
                ? List.of(entry.build())
                : topology.getNodesList().stream()
                        .map(node ->
                                entry.setTopology(Topology.newBuilder().addNodes(node)).build())
                        .toList();
    }

    private static void addClaims(
            ContainerEntry.Builder container, String namespace, List<ClaimedDevice> devices) {
        var byName = new HashMap<String, ClaimEntry.Builder>();
        for (var device : devices) {
            var claim =
                    byName.computeIfAbsent(
                            device.claim(),
                            name ->
                                    container
                                            .addClaimsBuilder()
                                            .setName(name)
                                            .setNamespace(namespace));
            var added =
                    claim.addDevicesBuilder()
                            .setDriver(device.driver())
                            .setPool(device.pool())
                            .setName(device.name());
            device.cdi().forEach(name -> added.addCdiDevicesBuilder().setName(name));
        }
    }
}
