package dev.kaptan.csi.driver;

import com.google.protobuf.Message;

import dev.kaptan.csi.api.Csi.NodeExpandVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeExpandVolumeResponse;
import dev.kaptan.csi.api.Csi.NodeGetCapabilitiesRequest;
import dev.kaptan.csi.api.Csi.NodeGetCapabilitiesResponse;
import dev.kaptan.csi.api.Csi.NodeGetInfoRequest;
import dev.kaptan.csi.api.Csi.NodeGetInfoResponse;
import dev.kaptan.csi.api.Csi.NodeGetVolumeStatsRequest;
import dev.kaptan.csi.api.Csi.NodeGetVolumeStatsResponse;
import dev.kaptan.csi.api.Csi.NodePublishVolumeRequest;
import dev.kaptan.csi.api.Csi.NodePublishVolumeResponse;
import dev.kaptan.csi.api.Csi.NodeServiceCapability;
import dev.kaptan.csi.api.Csi.NodeServiceCapability.RPC;
import dev.kaptan.csi.api.Csi.NodeStageVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeStageVolumeResponse;
import dev.kaptan.csi.api.Csi.NodeUnpublishVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeUnpublishVolumeResponse;
import dev.kaptan.csi.api.Csi.NodeUnstageVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeUnstageVolumeResponse;
import dev.kaptan.csi.api.Csi.Topology;
import dev.kaptan.csi.api.Csi.VolumeUsage;
import dev.kaptan.csi.api.NodeGrpc.NodeImplBase;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A CSI Node service in which each volume is a directory named after its handle. It is as strict as
 * the specification allows: a volume must be staged before it is published, and cannot be staged at
 * two paths.
 */
public final class FakeCsiNodeService extends NodeImplBase {

    /** The topology label with which the driver distinguishes its nodes. */
    public static final String TOPOLOGY = "topology.directory.example/node";

    private static final String INLINE = "csi.storage.k8s.io/ephemeral";

    private final String nodeId;
    private final Path kubelet;
    private final Path root;
    private final boolean mounts;
    private final List<Message> calls = new CopyOnWriteArrayList<>();
    private final Map<String, String> staged = new ConcurrentHashMap<>();
    private final Set<Class<?>> hanging = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, Status> failures = new ConcurrentHashMap<>();
    private final Set<RPC.Type> capabilities =
            EnumSet.of(
                    RPC.Type.STAGE_UNSTAGE_VOLUME,
                    RPC.Type.EXPAND_VOLUME,
                    RPC.Type.GET_VOLUME_STATS);
    private long maxVolumes;

    /**
     * @param kubelet the location of {@code /var/lib/kubelet} for this process
     * @param root the directory of the volumes
     * @param mounts whether volumes are mounted as usual, rather than symlinked
     */
    public FakeCsiNodeService(String nodeId, Path kubelet, Path root, boolean mounts) {
        this.nodeId = nodeId;
        this.kubelet = kubelet;
        this.root = root;
        this.mounts = mounts;
    }

    public FakeCsiNodeService limitedTo(long volumes) {
        maxVolumes = volumes;
        return this;
    }

    /** Simulates a driver without volume stats. */
    public FakeCsiNodeService withoutStats() {
        capabilities.remove(RPC.Type.GET_VOLUME_STATS);
        return this;
    }

    /** Stops responding to requests of that type. */
    public void hangOn(Class<? extends Message> request) {
        hanging.add(request);
    }

    /** Fails requests of that type. */
    public void failOn(Class<? extends Message> request, Status why) {
        failures.put(request, why);
    }

    /** Returns all requests of that type so far, including failed ones. */
    public <T extends Message> List<T> requests(Class<T> request) {
        return calls.stream().filter(request::isInstance).map(request::cast).toList();
    }

    /** Returns the directory with a volume's contents. */
    public Path directory(String handle) {
        return root.resolve(handle);
    }

    public Set<String> staged() {
        return Set.copyOf(staged.keySet());
    }

    private interface RequestHandler<T> {
        T run() throws IOException;
    }

    private <T> void respond(
            Message request, StreamObserver<T> observer, RequestHandler<T> requestHandler) {
        calls.add(request);
        if (hanging.contains(request.getClass())) {
            return;
        }
        var failure = failures.get(request.getClass());
        if (failure != null) {
            observer.onError(failure.asRuntimeException());
            return;
        }
        try {
            observer.onNext(requestHandler.run());
            observer.onCompleted();
        } catch (IOException e) {
            observer.onError(Status.INTERNAL.withDescription(e.toString()).asRuntimeException());
        }
    }

    /** Translates a kubelet path to its location for this process. */
    private Path localPath(String path) {
        return kubelet.resolve(FakeCsiDriver.KUBELET.relativize(Path.of(path)));
    }

    @Override
    public void nodeGetInfo(
            NodeGetInfoRequest request, StreamObserver<NodeGetInfoResponse> observer) {
        respond(
                request,
                observer,
                () ->
                        NodeGetInfoResponse.newBuilder()
                                .setNodeId(nodeId)
                                .setMaxVolumesPerNode(maxVolumes)
                                .setAccessibleTopology(
                                        Topology.newBuilder().putSegments(TOPOLOGY, nodeId))
                                .build());
    }

    @Override
    public void nodeGetCapabilities(
            NodeGetCapabilitiesRequest request,
            StreamObserver<NodeGetCapabilitiesResponse> observer) {
        var all = NodeGetCapabilitiesResponse.newBuilder();
        capabilities.forEach(each ->
                all.addCapabilities(
                        NodeServiceCapability.newBuilder().setRpc(RPC.newBuilder().setType(each))));
        respond(request, observer, all::build);
    }

    @Override
    public void nodeStageVolume(
            NodeStageVolumeRequest request, StreamObserver<NodeStageVolumeResponse> observer) {
        respond(
                request,
                observer,
                () -> {
                    Files.createDirectories(directory(request.getVolumeId()));
                    var place = request.getStagingTargetPath();
                    var before = staged.putIfAbsent(request.getVolumeId(), place);
                    require(before == null || before.equals(place), "staged at " + before);
                    require(Files.isDirectory(localPath(place)), "no directory at " + place);
                    return NodeStageVolumeResponse.getDefaultInstance();
                });
    }

    @Override
    public void nodeUnstageVolume(
            NodeUnstageVolumeRequest request, StreamObserver<NodeUnstageVolumeResponse> observer) {
        respond(
                request,
                observer,
                () -> {
                    staged.remove(request.getVolumeId());
                    return NodeUnstageVolumeResponse.getDefaultInstance();
                });
    }

    @Override
    public void nodePublishVolume(
            NodePublishVolumeRequest request, StreamObserver<NodePublishVolumeResponse> observer) {
        respond(
                request,
                observer,
                () -> {
                    boolean stages =
                            capabilities.contains(RPC.Type.STAGE_UNSTAGE_VOLUME)
                                    && !"true".equals(request.getVolumeContextMap().get(INLINE));
                    require(
                            !stages
                                    || request.getStagingTargetPath()
                                            .equals(staged.get(request.getVolumeId())),
                            "not staged");
                    var volume = Files.createDirectories(directory(request.getVolumeId()));
                    publish(volume, localPath(request.getTargetPath()));
                    return NodePublishVolumeResponse.getDefaultInstance();
                });
    }

    private void publish(Path volume, Path target) throws IOException {
        require(Files.isDirectory(target.getParent()), "no directory " + target.getParent());
        if (!mounts) {
            Files.deleteIfExists(target);
            Files.createSymbolicLink(target, volume);
        } else if (!isPublished(volume, target)) {
            Files.createDirectories(target);
            run("mount", "--bind", volume.toString(), target.toString());
        }
    }

    private static boolean isPublished(Path volume, Path target) throws IOException {
        return Files.exists(target) && Files.isSameFile(volume, target);
    }

    @Override
    public void nodeUnpublishVolume(
            NodeUnpublishVolumeRequest request,
            StreamObserver<NodeUnpublishVolumeResponse> observer) {
        respond(
                request,
                observer,
                () -> {
                    var target = localPath(request.getTargetPath());
                    if (mounts && isPublished(directory(request.getVolumeId()), target)) {
                        run("umount", target.toString());
                    }
                    Files.deleteIfExists(target);
                    return NodeUnpublishVolumeResponse.getDefaultInstance();
                });
    }

    @Override
    public void nodeExpandVolume(
            NodeExpandVolumeRequest request, StreamObserver<NodeExpandVolumeResponse> observer) {
        respond(
                request,
                observer,
                () ->
                        NodeExpandVolumeResponse.newBuilder()
                                .setCapacityBytes(request.getCapacityRange().getRequiredBytes())
                                .build());
    }

    /** Reports a capacity of 1000 bytes, with the file sizes as usage. Inodes are not counted. */
    @Override
    public void nodeGetVolumeStats(
            NodeGetVolumeStatsRequest request,
            StreamObserver<NodeGetVolumeStatsResponse> observer) {
        respond(
                request,
                observer,
                () -> {
                    require(Files.isDirectory(localPath(request.getVolumePath())), "not published");
                    long used = 0;
                    try (var files = Files.newDirectoryStream(directory(request.getVolumeId()))) {
                        for (var file : files) {
                            used += Files.size(file);
                        }
                    }
                    return NodeGetVolumeStatsResponse.newBuilder()
                            .addUsage(
                                    VolumeUsage.newBuilder()
                                            .setUnit(VolumeUsage.Unit.BYTES)
                                            .setTotal(1000)
                                            .setUsed(used)
                                            .setAvailable(1000 - used))
                            .build();
                });
    }

    private static void require(boolean met, String otherwise) throws IOException {
        if (!met) {
            throw new IOException(otherwise);
        }
    }

    private static void run(String... command) throws IOException {
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            var output = new String(process.getInputStream().readAllBytes());
            require(process.waitFor() == 0, String.join(" ", command) + ": " + output.strip());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
