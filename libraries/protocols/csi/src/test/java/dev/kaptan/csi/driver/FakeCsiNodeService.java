package dev.kaptan.csi.driver;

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
import com.google.protobuf.Message;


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
 * The node service: each volume is a directory named by its handle. It is as strict as the
 * specification lets a driver be: nothing is published that was not staged, and nothing staged
 * twice to different places.
 */
public final class FakeCsiNodeService extends NodeImplBase {

    /** Label by which the driver tells its nodes apart. */
    public static final String TOPOLOGY = "topology.directory.example/node";

    private static final String INLINE = "csi.storage.k8s.io/ephemeral";

    private final String nodeId;
    private final Path kubelet;
    private final Path root;
    private final boolean mounts;
    private final List<Message> calls = new CopyOnWriteArrayList<>();
    private final Map<String, String> staged = new ConcurrentHashMap<>();
    private final Set<Class<?>> silent = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, Status> failures = new ConcurrentHashMap<>();
    private final Set<RPC.Type> capabilities =
            EnumSet.of(
                    RPC.Type.STAGE_UNSTAGE_VOLUME,
                    RPC.Type.EXPAND_VOLUME,
                    RPC.Type.GET_VOLUME_STATS);
    private long maxVolumes;

    /**
     * @param kubelet where {@code /var/lib/kubelet} lies for this process
     * @param root where the volumes lie
     * @param mounts whether volumes are mounted, as usual; else links lead to them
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

    /** As a driver that cannot say how full its volumes are. */
    public FakeCsiNodeService withoutStats() {
        capabilities.remove(RPC.Type.GET_VOLUME_STATS);
        return this;
    }

    /** Answers requests of that type no more. */
    public void hangOn(Class<? extends Message> request) {
        silent.add(request);
    }

    /** Refuses requests of that type. */
    public void refuse(Class<? extends Message> request, Status why) {
        failures.put(request, why);
    }

    /** All requests of that type so far, refused ones among them. */
    public <T extends Message> List<T> asked(Class<T> request) {
        return calls.stream().filter(request::isInstance).map(request::cast).toList();
    }

    /** What a volume holds. */
    public Path directory(String handle) {
        return root.resolve(handle);
    }

    public Set<String> staged() {
        return Set.copyOf(staged.keySet());
    }

    private interface RequestHandler<T> {
        T run() throws IOException;
    }

    private <T> void answer(Message request, StreamObserver<T> answer, RequestHandler<T> work) {
        calls.add(request);
        if (silent.contains(request.getClass())) {
            return;
        }
        var failure = failures.get(request.getClass());
        if (failure != null) {
            answer.onError(failure.asRuntimeException());
            return;
        }
        try {
            answer.onNext(work.run());
            answer.onCompleted();
        } catch (IOException e) {
            answer.onError(Status.INTERNAL.withDescription(e.toString()).asRuntimeException());
        }
    }

    /** Where a path that the kubelet names lies for this process. */
    private Path here(String path) {
        return kubelet.resolve(FakeCsiDriver.KUBELET.relativize(Path.of(path)));
    }

    @Override
    public void nodeGetInfo(
            NodeGetInfoRequest request, StreamObserver<NodeGetInfoResponse> answer) {
        answer(
                request,
                answer,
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
            StreamObserver<NodeGetCapabilitiesResponse> answer) {
        var all = NodeGetCapabilitiesResponse.newBuilder();
        capabilities.forEach(each ->
                all.addCapabilities(
                        NodeServiceCapability.newBuilder().setRpc(RPC.newBuilder().setType(each))));
        answer(request, answer, all::build);
    }

    @Override
    public void nodeStageVolume(
            NodeStageVolumeRequest request, StreamObserver<NodeStageVolumeResponse> answer) {
        answer(
                request,
                answer,
                () -> {
                    Files.createDirectories(directory(request.getVolumeId()));
                    var place = request.getStagingTargetPath();
                    var before = staged.putIfAbsent(request.getVolumeId(), place);
                    require(before == null || before.equals(place), "staged at " + before);
                    require(Files.isDirectory(here(place)), "no directory at " + place);
                    return NodeStageVolumeResponse.getDefaultInstance();
                });
    }

    @Override
    public void nodeUnstageVolume(
            NodeUnstageVolumeRequest request, StreamObserver<NodeUnstageVolumeResponse> answer) {
        answer(
                request,
                answer,
                () -> {
                    staged.remove(request.getVolumeId());
                    return NodeUnstageVolumeResponse.getDefaultInstance();
                });
    }

    @Override
    public void nodePublishVolume(
            NodePublishVolumeRequest request, StreamObserver<NodePublishVolumeResponse> answer) {
        answer(
                request,
                answer,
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
                    show(volume, here(request.getTargetPath()));
                    return NodePublishVolumeResponse.getDefaultInstance();
                });
    }

    private void show(Path volume, Path target) throws IOException {
        require(Files.isDirectory(target.getParent()), "no directory " + target.getParent());
        if (!mounts) {
            Files.deleteIfExists(target);
            Files.createSymbolicLink(target, volume);
        } else if (!isShown(volume, target)) {
            Files.createDirectories(target);
            run("mount", "--bind", volume.toString(), target.toString());
        }
    }

    private static boolean isShown(Path volume, Path target) throws IOException {
        return Files.exists(target) && Files.isSameFile(volume, target);
    }

    @Override
    public void nodeUnpublishVolume(
            NodeUnpublishVolumeRequest request,
            StreamObserver<NodeUnpublishVolumeResponse> answer) {
        answer(
                request,
                answer,
                () -> {
                    var target = here(request.getTargetPath());
                    if (mounts && isShown(directory(request.getVolumeId()), target)) {
                        run("umount", target.toString());
                    }
                    Files.deleteIfExists(target);
                    return NodeUnpublishVolumeResponse.getDefaultInstance();
                });
    }

    @Override
    public void nodeExpandVolume(
            NodeExpandVolumeRequest request, StreamObserver<NodeExpandVolumeResponse> answer) {
        answer(
                request,
                answer,
                () ->
                        NodeExpandVolumeResponse.newBuilder()
                                .setCapacityBytes(request.getCapacityRange().getRequiredBytes())
                                .build());
    }

    /** A volume of 1000 bytes, of which its files take their sizes. Inodes are not counted. */
    @Override
    public void nodeGetVolumeStats(
            NodeGetVolumeStatsRequest request, StreamObserver<NodeGetVolumeStatsResponse> answer) {
        answer(
                request,
                answer,
                () -> {
                    require(Files.isDirectory(here(request.getVolumePath())), "not published");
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
            var said = new String(process.getInputStream().readAllBytes());
            require(process.waitFor() == 0, String.join(" ", command) + ": " + said.strip());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
