package dev.kaptan.dra.driver;

import dev.kaptan.dra.api.DRAPluginGrpc.DRAPluginImplBase;
import dev.kaptan.dra.api.Dra.Claim;
import dev.kaptan.dra.api.Dra.Device;
import dev.kaptan.dra.api.Dra.NodePrepareResourceResponse;
import dev.kaptan.dra.api.Dra.NodePrepareResourcesRequest;
import dev.kaptan.dra.api.Dra.NodePrepareResourcesResponse;
import dev.kaptan.dra.api.Dra.NodeUnprepareResourceResponse;
import dev.kaptan.dra.api.Dra.NodeUnprepareResourcesRequest;
import dev.kaptan.dra.api.Dra.NodeUnprepareResourcesResponse;

import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Each claim has one device: the variable {@code DEVICE}, whose value is the claim's name. It is
 * described by a CDI specification as upstream's library writes one, in YAML.
 */
public final class FakeDraService extends DRAPluginImplBase {
    private final Path cdi;
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Set<String> hanging = ConcurrentHashMap.newKeySet();
    private volatile String refusal = "";

    /**
     * @param cdi directory for specifications
     */
    public FakeDraService(Path cdi) {
        this.cdi = cdi;
    }

    /** All calls so far, such as {@code prepare c1}. */
    public List<String> calls() {
        return List.copyOf(calls);
    }

    /** Answers no more for a claim. */
    public void hangOn(String claim) {
        hanging.add(claim);
    }

    /** Answers again for all claims. */
    public void recover() {
        hanging.clear();
    }

    /** Refuses to make anything ready; "" to go on. */
    public void refuse(String why) {
        refusal = why;
    }

    /** Files that describe devices which are ready. */
    public List<Path> ready() throws IOException {
        try (var files = Files.list(cdi)) {
            return files.toList();
        }
    }

    private Path specification(Claim claim) {
        return cdi.resolve("variable-" + claim.getUid() + ".yaml");
    }

    private boolean hangs(Claim claim) {
        return hanging.contains(claim.getName());
    }

    @Override
    public void nodePrepareResources(
            NodePrepareResourcesRequest request,
            StreamObserver<NodePrepareResourcesResponse> answer) {
        var all = NodePrepareResourcesResponse.newBuilder();
        for (var claim : request.getClaimsList()) {
            calls.add("prepare " + claim.getName());
            if (hangs(claim)) {
                return;
            }
            all.putClaims(claim.getUid(), prepare(claim));
        }
        answer.onNext(all.build());
        answer.onCompleted();
    }

    private NodePrepareResourceResponse prepare(Claim claim) {
        if (!refusal.isEmpty()) {
            return NodePrepareResourceResponse.newBuilder().setError(refusal).build();
        }
        write(
                specification(claim),
                """
                cdiVersion: 0.6.0
                kind: variable.example/device
                devices:
                - name: "%s"
                  containerEdits:
                    env:
                    - DEVICE=%s
                """
                        .formatted(claim.getUid(), claim.getName()));
        return NodePrepareResourceResponse.newBuilder()
                .addDevices(
                        Device.newBuilder()
                                .setPoolName("pool")
                                .setDeviceName("d")
                                .addCdiDeviceIds("variable.example/device=" + claim.getUid()))
                .build();
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void nodeUnprepareResources(
            NodeUnprepareResourcesRequest request,
            StreamObserver<NodeUnprepareResourcesResponse> answer) {
        var all = NodeUnprepareResourcesResponse.newBuilder();
        for (var claim : request.getClaimsList()) {
            calls.add("unprepare " + claim.getName());
            if (hangs(claim)) {
                return;
            }
            try {
                Files.deleteIfExists(specification(claim));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            all.putClaims(claim.getUid(), NodeUnprepareResourceResponse.getDefaultInstance());
        }
        answer.onNext(all.build());
        answer.onCompleted();
    }
}
